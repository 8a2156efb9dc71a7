# yaml-language-server: $schema=kafka-k3s.schema.json
# Imported from strimzi. This file describes a new cluster with empty disks. To run it next to the
# old cluster, give it another name or namespace.
apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: my-cluster, namespace: kafka}
spec:
  version: 4.0.0
  metadataVersion: 4.0-IV3
  namespace:
    # The bundle has no Namespace, because its Pod Security level could reject the pods that already
    # run there. For a new namespace, set namespace.create: true.
    create: false
  # To reuse the old disks instead (docs/taking-over-disks.md), set clusterId and bootstrap: false.
  # In the node pool, also set runAsUser: 1001 and storage.logDir: kafka-log<id>.
  # The StorageClass of the brokers was the default class and is now local-path.
  # The CPU request of the brokers was not set and is now 500m.
  # The memory request of the brokers was not set and is now 1Gi.
  # The memory limit of the brokers was not set and is now 1Gi.
  # The heap size of the brokers was not set and is now 512Mi.
  # The brokers now need 3 Kubernetes nodes, because of their anti-affinity. To let them share a
  # node, which can block its drain and breaks the guarantees, set spread: preferred.
  nodePools:
    dual-role: {replicas: 3, storage: {size: 100Gi}}
  restarter: true
  # With false, Kafka is unmodified. With true, the plugin's agent runs in its JVM (docs/agent.md).
  agent: false
  # The new cluster has no Service for my-cluster-kafka-bootstrap:9092,
  # my-cluster-kafka-bootstrap:9093. Point clients to my-cluster-bootstrap:9093 or
  # my-cluster-bootstrap:9092.
  listeners: {PLAIN: {port: 9092, for: clients, tls: false}, TLS: {port: 9093, for: clients}}
  # The TLS keys were not imported. Run mvn kafka-k3s:secrets to create this Secret.
  tls: {secret: my-cluster-tls}
  config:
    # This is Kafka's default. It is kept because clients may rely on it.
    auto.create.topics.enable: true
    # This is Kafka's default: no size limit. If you remove it, the plugin derives a limit from the
    # disk size, and Kafka deletes the oldest records beyond that limit.
    log.retention.bytes: -1
  topics:
    orders: {partitions: 12, replicationFactor: 3, config: {retention.ms: 7200000}}
  guarantees: {writes: {nodeFailures: 1}, durability: {nodeFailures: 1}}
  # As in the old cluster, clients have full access without authentication. To restrict them, see
  # docs/security.md.
# This file replaces these objects: Kafka my-cluster, KafkaNodePool dual-role, KafkaTopic orders.
# Objects that were not imported: NetworkPolicy clients-of-kafka, Service kafka-outside.

#> Records at risk:
#>   - The new cluster starts with empty disks. To copy the records, see docs/migrating.md.
#> Clients must change:
#>   - The new cluster has no Service for my-cluster-kafka-bootstrap:9092, my-cluster-kafka-bootstrap:9093. Point clients to my-cluster-bootstrap:9093 or my-cluster-bootstrap:9092.
#>   - The TLS keys were not imported. Run mvn kafka-k3s:secrets to create this Secret.
#> Risks that remain:
#>   - As in the old cluster, clients have full access without authentication. To restrict them, see docs/security.md.
#> Other differences:
#>   - connection.failed.authentication.delay.ms was 100 and is now 1000.
#>   - initial.broker.registration.timeout.ms was 60000 and is now 600000.
#>   - listener.name.plain.max.connections was unset and is now 3000.
#>   - listener.name.tls.max.connections was unset and is now 3000.
#>   - log.cleaner.dedupe.buffer.size was 134217728 and is now 33554432.
#>   - log.cleaner.io.max.bytes.per.second was unlimited and is now 106954752.
#>   - log.flush.interval.messages was 9223372036854775807 and is now 1.
#>   - log.segment.bytes was 1073741824 and is now 134217728.
#>   - log.segment.delete.delay.ms was 60000 and is now 10000.
#>   - max.connections.per.ip was 2147483647 and is now 900.
#>   - The StorageClass of the brokers was the default class and is now local-path.
#>   - The CPU request of the brokers was not set and is now 500m.
#>   - The memory request of the brokers was not set and is now 1Gi.
#>   - The memory limit of the brokers was not set and is now 1Gi.
#>   - The heap size of the brokers was not set and is now 512Mi.
#>   - The brokers now need 3 Kubernetes nodes, because of their anti-affinity. To let them share a node, which can block its drain and breaks the guarantees, set spread: preferred.
#>   - The bundle has no Namespace, because its Pod Security level could reject the pods that already run there. For a new namespace, set namespace.create: true.
