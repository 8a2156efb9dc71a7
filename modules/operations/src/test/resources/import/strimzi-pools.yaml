# yaml-language-server: $schema=kafka-k3s.schema.json
# Imported from strimzi-pools. This file reuses the disks of the old cluster, so follow
# docs/taking-over-disks.md. For a new cluster, remove clusterId, bootstrap, runAsUser and logDir.
apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: orders, namespace: events}
# To run a metrics exporter, add metrics: {}.
spec:
  version: 4.2.0
  clusterId: 8nTq4mJZQ1yS5G1kxwH0aA
  namespace:
    # The bundle has no Namespace, because its Pod Security level could reject the pods that already
    # run there. For a new namespace, set namespace.create: true.
    create: false
  bootstrap: false
  # The brokers now need 3 Kubernetes nodes, because of their anti-affinity. To let them share a
  # node, which can block its drain and breaks the guarantees, set spread: preferred.
  # The StorageClass of the controllers was the default class and is now local-path.
  # The CPU request of the controllers was not set and is now 500m.
  # The memory request of the controllers was not set and is now 512Mi.
  # The memory limit of the controllers was not set and is now 512Mi.
  # The heap size of the controllers was not set and is now 256Mi.
  # The controllers now need 3 Kubernetes nodes, because of their anti-affinity. To let them share a
  # node, which can block its drain and breaks the guarantees, set spread: preferred.
  nodePools:
    controller:
      roles: [controller]
      replicas: 3
      firstNodeId: 0
      runAsUser: 1001
      storage: {size: 5Gi, logDir: kafka-log<id>}
    broker:
      roles: [broker]
      replicas: 3
      firstNodeId: 10
      runAsUser: 1001
      # The class longhorn is not part of K3s. Unless it is installed, new PVCs stay Pending. K3s
      # comes with the class local-path.
      storage: {size: 50Gi, class: longhorn, volumes: 2, logDir: kafka-log<id>}
      resources: {requests: {cpu: 1, memory: 4Gi}, limits: {memory: 4Gi}}
      heap: 1g
      tolerations: [{effect: NoSchedule, key: dedicated, operator: Equal, value: kafka}]
      priorityClassName: data
  restarter: true
  # With false, Kafka is unmodified. With true, the plugin's agent runs in its JVM (docs/agent.md).
  agent: false
  # Only pods can connect to the external listener external, nodeport. Add expose to make it
  # reachable from outside Kubernetes. Under expose, set the host that its clients connect to.
  # The new cluster has no Service for orders-kafka-bootstrap:9093. Point clients to
  # orders-bootstrap:9093 or orders-bootstrap:9094.
  listeners:
    TLS: {port: 9093, for: clients}
    EXTERNAL: {port: 9094, for: clients}
    REPLICATION: {port: 9097, for: brokers}
  # The TLS keys were not imported. Run mvn kafka-k3s:secrets to create this Secret.
  tls: {secret: orders-tls}
  # Passwords were not imported. Each client gets the permissions that are listed under users.
  authentication: scram-sha-512
  users: {shop: {writes: [orders.*]}, admin: {superUser: true}}
  config:
    num.partitions: 6
    # Left out: audit.target (KK0008: its value contains a secret)
    # Left out: message.max.bytes: 10MB (KK0003: message.max.bytes is "10MB", which is not an exact
    # size)
    # Left out: log.retention.hour: 72 (KK3008: Kafka 4.2.0 has no setting log.retention.hour)
    # Left out: unclean.leader.election.enable: true (KK3014: unclean leader election is enabled, so
    # an out-of-sync replica can become the leader)
  topics:
    orders.placed:
      partitions: 12
      replicationFactor: 3
      config:
        cleanup.policy: compact
        # min.insync.replicas was lowered from 3 to 2, so that writes continue while one of the 3
        # brokers restarts (KK3501). An acknowledged record can now be on fewer disks.
        min.insync.replicas: 2
  # The file states no guarantees, because the topics on the old disks were created with other
  # replication settings.
# This file replaces these objects: Kafka orders, KafkaNodePool controller, KafkaNodePool broker,
# KafkaUser shop, KafkaTopic orders-placed.
# Fields that were not imported from Kafka orders: kafkaExporter.

#> Records at risk:
#>   - Topics whose min.insync.replicas was 3 and is now 2 (KK3501): orders.placed.
#> Clients must change:
#>   - The listener external was external (port 9094, SASL_SSL, SCRAM-SHA-512) and is now internal (port 9094, SASL_SSL, SCRAM-SHA-512).
#>   - The new cluster has no Service for orders-kafka-bootstrap:9093. Point clients to orders-bootstrap:9093 or orders-bootstrap:9094.
#>   - The TLS keys were not imported. Run mvn kafka-k3s:secrets to create this Secret.
#>   - Passwords were not imported. Each client gets the permissions that are listed under users.
#> Other differences:
#>   - audit.target was set and is now unset.
#>   - connection.failed.authentication.delay.ms was 100 and is now 1000.
#>   - connections.max.reauth.ms was 0 and is now 600000.
#>   - initial.broker.registration.timeout.ms was 60000 and is now 600000.
#>   - listener.name.external.max.connections was unset and is now 6000.
#>   - listener.name.tls.max.connections was unset and is now 6000.
#>   - log.cleaner.dedupe.buffer.size was 134217728 and is now 67108864.
#>   - log.cleaner.io.max.bytes.per.second was unlimited and is now 106954752.
#>   - log.retention.hour was set and is now unset (KK3008).
#>   - log.segment.delete.delay.ms was 60000 and is now 10000.
#>   - max.connections.per.ip was 2147483647 and is now 1800.
#>   - message.max.bytes was 10MB and is now 1048588 (KK0003).
#>   - unclean.leader.election.enable was true and is now false (KK3014).
#>   - The brokers now need 3 Kubernetes nodes, because of their anti-affinity. To let them share a node, which can block its drain and breaks the guarantees, set spread: preferred.
#>   - The StorageClass of the controllers was the default class and is now local-path.
#>   - The CPU request of the controllers was not set and is now 500m.
#>   - The memory request of the controllers was not set and is now 512Mi.
#>   - The memory limit of the controllers was not set and is now 512Mi.
#>   - The heap size of the controllers was not set and is now 256Mi.
#>   - The controllers now need 3 Kubernetes nodes, because of their anti-affinity. To let them share a node, which can block its drain and breaks the guarantees, set spread: preferred.
#>   - The bundle has no Namespace, because its Pod Security level could reject the pods that already run there. For a new namespace, set namespace.create: true.
#>   - Fields that were not imported from Kafka orders: kafkaExporter.
