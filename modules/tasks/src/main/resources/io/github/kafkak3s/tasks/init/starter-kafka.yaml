# yaml-language-server: $schema=@schema@
# mvn kafka-k3s:generate compiles this file into the manifests in deploy/. Commit both.
apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata:
  name: @name@
spec:
  version: @version@
  clusterId: @clusterId@
  bootstrap: true # lets empty disks form a new cluster. Set it to false once Kafka runs, or lost disks can erase all topics
  # With false, Kafka is unmodified. With true, our agent runs in its JVM (mvn kafka-k3s:explain -Dpage=agent).
  agent: @agent@
  nodePools:
    @name@:
      replicas: @replicas@ # each is broker and controller, and needs its own K3s node
      storage:
        size: 10Gi # per pod; local-path cannot enlarge it later
  config:
    log.retention.bytes: 1536Mi # per partition; Kafka deletes older records. Four full partitions fit the disk
    log.segment.bytes: 128Mi # Kafka deletes records in files of this size
    log.flush.interval.messages: 1 # syncs each write to disk, so that records survive a power cut
@guarantees@
  restarter: true # a small pod that may evict Kafka pods, to restart them only while all others are ready
  validatingAdmissionPolicy: true # rejects changes that would delete records; cluster-scoped, needs Kubernetes 1.30
  # Every client that can connect has full access, until you set tls and authentication (explain -Dpage=security).
  provisioner: {undeclaredUsers: revoke} # with authentication, users that this file lacks lose their access
  # Declare each topic, unless config has auto.create.topics.enable: true. By default, a partition keeps its
  # records for 7 days, or until it exceeds log.retention.bytes (explain -Dpage=sizing).
  # topics:
  #   orders.placed: {partitions: 3}
