apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata:
  name: @name@
  namespace: @name@
@labels@
spec:
  version: @version@
  clusterId: @clusterId@
  bootstrap: true # set it to false once Kafka runs, or lost disks can erase all topics
  agent: @agent@ # with false, Kafka is unmodified
  restarter: true # restarts a pod only while all others are ready
  validatingAdmissionPolicy: @policy@ # rejects changes that would delete records; needs Kubernetes 1.30
  nodePools:
    @name@:
      replicas: 3
      storage:
        size: @size@
        nodes: [@nodes@] # the records survive a rebuild of K3s
        path: /mnt/kafka
      resources:
        requests: {cpu: @cpu@, memory: @memory@}
        limits: {memory: @memory@}
@scheduling@
  config:
    log.retention.bytes: @retention@ # per partition; Kafka deletes older records
    log.segment.bytes: @segment@ # Kafka deletes records in files of this size
    log.flush.interval.messages: 1 # syncs each write to disk
  tls: {secret: @name@-tls}
  authentication: scram-sha-512
  networkPolicy:
    clients: [{namespace: @name@}] # the namespaces of your applications
  # topics:
  #   orders.placed:
  #     partitions: 6
  #     config: {retention.ms: 7d, retention.bytes: @exampleRetention@}
  # users:
  #   shop: {namespace: shop, writes: [orders.placed]}
  #   billing: {namespace: shop, reads: [orders.placed]}
  provisioner:
    undeclaredUsers: revoke # any other user loses its access
  backup:
    repository: @repository@
@storageSecret@
    whenLost: wait # a lost cluster stays down until you restore it
@metrics@
  target: # the Kubernetes cluster that lint checks against
@target@
  guarantees: # the build fails unless these hold
    writes: {nodeFailures: 1}
    reads: {nodeFailures: 1}
    durability: {nodeFailures: 1, powerCut: true}
@lint@
