#!/bin/sh
# The readiness probe of a broker: all of its replicas are in sync. Rolling updates and kubectl drain wait for it.
# Once they are, a file says so until Kafka starts again: from then on no tool of Kafka runs here.
config="@config@/$POD_NAME.properties"
in_sync="@tmp@/in-sync"
read -r process <"@process@"
set -- $process
shift 21
if [ -f "$in_sync" ] && read -r since <"$in_sync" && [ "$since" = "$1" ]; then
  exit 0
fi

option() {
  sed -n "s|^$1=||p" "$config" | tail -n 1
}

# Kafka opens its port after it has made a directory for each replica.
files=$(IFS=,; ls $(option log.dirs)) || exit 1
replicas=$(echo "$files" | grep -v '^__cluster_metadata-' | grep -c -e '-[0-9]*$')
behind=0
if [ "$replicas" != 0 ]; then
  id=$(option node.id)
  listener=$(option inter.broker.listener.name)
  server=$(option advertised.listeners | tr , '\n' | sed -n "s|^$listener://||p")
  if ! partitions=$(LOG_DIR="@tmp@" KAFKA_HEAP_OPTS=-Xmx64m \
    KAFKA_JVM_PERFORMANCE_OPTS='-XX:+UseSerialGC -XX:TieredStopAtLevel=1' \
    @topics@ \
    --bootstrap-server "$server" --describe --under-replicated-partitions 2>&1); then
    echo "$POD_NAME does not respond to kafka-topics." "$(echo "$partitions" | grep -m 1 -i -e error -e exception)"
    exit 1
  fi
  # A partition without a leader waits for another broker, perhaps for the next one of the same update.
  behind=$(echo "$partitions" | grep -E "Leader: [0-9]+[^0-9]+Replicas: ([0-9]+,)*$id([^0-9]|$)" |
    grep -c -v -E "Isr: ([0-9]+,)*$id([^0-9]|$)")
fi
if [ "$behind" != 0 ]; then
  echo "$POD_NAME copies $behind of $replicas partitions"
  exit 1
fi
echo "$1" >"$in_sync"
