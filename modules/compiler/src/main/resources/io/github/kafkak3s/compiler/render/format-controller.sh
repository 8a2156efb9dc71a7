# Two empty controllers of three would elect each other and erase the cluster. So this one waits until the others
# confirm that all disks are new, or that they have all metadata.
if [ ! -d "$metadata/__cluster_metadata-0" ] || [ -f "$metadata/may-format" ]; then
  # A shell in the foreground would not hear that the pod is deleted.
  trap 'exit 143' TERM
  CLASSPATH=@config@/node.jar KAFKA_HEAP_OPTS=-Xmx64m \
    KAFKA_JVM_PERFORMANCE_OPTS='-XX:+UseSerialGC -XX:TieredStopAtLevel=1' \
    @run-class@ io.github.kafkak3s.node.EmptyDisk "$config" @config@/@policy@ &
  wait $!
fi
