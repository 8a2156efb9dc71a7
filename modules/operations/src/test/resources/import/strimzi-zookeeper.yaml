# yaml-language-server: $schema=kafka-k3s.schema.json
# Imported from strimzi-zookeeper. This file describes a new cluster with empty disks. To run it
# next to the old cluster, give it another name or namespace.
apiVersion: kafka-k3s/v1
kind: KafkaCluster
# The manifests have no namespace, so the cluster's name is used. Check metadata.namespace.
metadata: {name: my-cluster}
spec:
  # Kafka 3.7.0 is not supported, so this is the nearest supported release (KK0005).
  version: 3.9.2
  namespace:
    # The bundle has no Namespace, because its Pod Security level could reject the pods that already
    # run there. For a new namespace, set namespace.create: true.
    create: false
  # The manifests run Kafka with ZooKeeper. The new cluster uses KRaft, so its brokers are also
  # controllers (KK3019).
  # The number of known KRaft controllers was 0 and is now 3.
  # The CPU request of the brokers was not set and is now 500m.
  # The memory request of the brokers was not set and is now 1Gi.
  # The memory limit of the brokers was not set and is now 1Gi.
  # The heap size of the brokers was not set and is now 512Mi.
  # The brokers now need 3 Kubernetes nodes, because of their anti-affinity. To let them share a
  # node, which can block its drain and breaks the guarantees, set spread: preferred.
  nodePools:
    my-cluster: {replicas: 3, storage: {size: 20Gi}}
  restarter: true
  # With false, Kafka is unmodified. With true, the plugin's agent runs in its JVM (docs/agent.md).
  agent: false
  config:
    # This is Kafka's default. It is kept because clients may rely on it.
    auto.create.topics.enable: true
    # This is Kafka's default: no size limit. If you remove it, the plugin derives a limit from the
    # disk size, and Kafka deletes the oldest records beyond that limit.
    log.retention.bytes: -1
    # Left out: inter.broker.protocol.version: 3.7 (KK3010: inter.broker.protocol.version is for
    # clusters with ZooKeeper and has no effect in a KRaft cluster)
  guarantees: {writes: {nodeFailures: 1}, durability: {nodeFailures: 1}}
  # As in the old cluster, clients have full access without authentication. To restrict them, see
  # docs/security.md.
  # The new cluster has no Service for my-cluster-kafka-bootstrap:9092. Point clients to
  # my-cluster-bootstrap:9092.
# This file replaces these objects: Kafka my-cluster.
# Fields that were not imported from Kafka my-cluster: zookeeper.

#> Records at risk:
#>   - The new cluster starts with empty disks. To copy the records, see docs/migrating.md.
#> Not compared:
#>   - The manifests have no namespace, so the cluster's name is used. Check metadata.namespace.
#> Clients must change:
#>   - The new cluster has no Service for my-cluster-kafka-bootstrap:9092. Point clients to my-cluster-bootstrap:9092.
#> Risks that remain:
#>   - As in the old cluster, clients have full access without authentication. To restrict them, see docs/security.md.
#> Other differences:
#>   - initial.broker.registration.timeout.ms was 60000 and is now 600000.
#>   - inter.broker.protocol.version was 3.7 and is now 3.9-IV0 (KK3010).
#>   - listener.name.client.max.connections was unset and is now 3000.
#>   - log.cleaner.dedupe.buffer.size was 134217728 and is now 33554432.
#>   - log.cleaner.io.max.bytes.per.second was unlimited and is now 106954752.
#>   - log.flush.interval.messages was 9223372036854775807 and is now 1.
#>   - log.segment.bytes was 1073741824 and is now 134217728.
#>   - log.segment.delete.delay.ms was 60000 and is now 10000.
#>   - max.connections.per.ip was 2147483647 and is now 900.
#>   - The Kafka version was 3.7.0 and is now 3.9.2.
#>   - The number of known KRaft controllers was 0 and is now 3.
#>   - The CPU request of the brokers was not set and is now 500m.
#>   - The memory request of the brokers was not set and is now 1Gi.
#>   - The memory limit of the brokers was not set and is now 1Gi.
#>   - The heap size of the brokers was not set and is now 512Mi.
#>   - The brokers now need 3 Kubernetes nodes, because of their anti-affinity. To let them share a node, which can block its drain and breaks the guarantees, set spread: preferred.
#>   - The bundle has no Namespace, because its Pod Security level could reject the pods that already run there. For a new namespace, set namespace.create: true.
#>   - Fields that were not imported from Kafka my-cluster: zookeeper.
