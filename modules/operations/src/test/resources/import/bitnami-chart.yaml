# yaml-language-server: $schema=kafka-k3s.schema.json
# Imported from bitnami-chart. This file describes a new cluster with empty disks. To run it next to
# the old cluster, give it another name or namespace.
apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: kafka, namespace: kafka}
spec:
  # The image docker.io/bitnamilegacy/kafka:4.0.0-debian-12-r10 was replaced, because it gets no
  # more updates (KK4013).
  version: 4.0.0
  namespace:
    # The bundle has no Namespace, because its Pod Security level could reject the pods that already
    # run there. For a new namespace, set namespace.create: true.
    create: false
  # To reuse the old disks instead (docs/taking-over-disks.md), set clusterId and bootstrap: false.
  # In the node pool, also set runAsUser: 1001 and storage.logDir: data.
  # The StorageClass of the brokers was the default class and is now local-path.
  # The CPU request of the brokers was not set and is now 500m.
  # The memory request of the brokers was not set and is now 1Gi.
  # The memory limit of the brokers was not set and is now 1Gi.
  # The heap size of the brokers was not set and is now 512Mi.
  # The brokers now need 3 Kubernetes nodes, because of their anti-affinity. To let them share a
  # node, which can block its drain and breaks the guarantees, set spread: preferred.
  nodePools:
    controller: {replicas: 3, storage: {size: 8Gi}}
  restarter: true
  # With false, Kafka is unmodified. With true, the plugin's agent runs in its JVM (docs/agent.md).
  agent: false
  config:
    # This is Kafka's default. It is kept because clients may rely on it.
    auto.create.topics.enable: true
    log.retention.hours: 720
    # default.replication.factor was 1 and is now 3.
    # min.insync.replicas was 1 and is now 2.
  guarantees: {writes: {nodeFailures: 1}, durability: {nodeFailures: 1}}
  # As in the old cluster, clients have full access without authentication. To restrict them, see
  # docs/security.md.
  # The new cluster has no Service for kafka-controller-headless:9092. Point clients to
  # kafka-bootstrap:9092.
# This file replaces these objects: StatefulSet kafka-controller, Service kafka-controller-headless.
# Fields that were not imported from StatefulSet kafka-controller: securityContext,
# containers[kafka].securityContext.
# These settings were not imported, because the plugin generates their values: advertised.listeners,
# controller.listener.names, inter.broker.listener.name, listener.security.protocol.map, listeners,
# process.roles.

#> Records at risk:
#>   - The new cluster starts with empty disks. To copy the records, see docs/migrating.md.
#> Clients must change:
#>   - The new cluster has no Service for kafka-controller-headless:9092. Point clients to kafka-bootstrap:9092.
#> Risks that remain:
#>   - As in the old cluster, clients have full access without authentication. To restrict them, see docs/security.md.
#> Other differences:
#>   - default.replication.factor was 1 and is now 3.
#>   - initial.broker.registration.timeout.ms was 60000 and is now 600000.
#>   - listener.name.client.max.connections was unset and is now 3000.
#>   - log.cleaner.dedupe.buffer.size was 134217728 and is now 33554432.
#>   - log.cleaner.io.max.bytes.per.second was unlimited and is now 41943040.
#>   - log.flush.interval.messages was 9223372036854775807 and is now 1.
#>   - log.segment.bytes was 1073741824 and is now 134217728.
#>   - log.segment.delete.delay.ms was 60000 and is now 10000.
#>   - max.connections.per.ip was 2147483647 and is now 900.
#>   - min.insync.replicas was 1 and is now 2.
#>   - offsets.topic.replication.factor was 1 and is now 3.
#>   - share.coordinator.state.topic.min.isr was 1 and is now 2.
#>   - share.coordinator.state.topic.replication.factor was 1 and is now 3.
#>   - transaction.state.log.min.isr was 1 and is now 2.
#>   - transaction.state.log.replication.factor was 1 and is now 3.
#>   - The StorageClass of the brokers was the default class and is now local-path.
#>   - The CPU request of the brokers was not set and is now 500m.
#>   - The memory request of the brokers was not set and is now 1Gi.
#>   - The memory limit of the brokers was not set and is now 1Gi.
#>   - The heap size of the brokers was not set and is now 512Mi.
#>   - The brokers now need 3 Kubernetes nodes, because of their anti-affinity. To let them share a node, which can block its drain and breaks the guarantees, set spread: preferred.
#>   - The bundle has no Namespace, because its Pod Security level could reject the pods that already run there. For a new namespace, set namespace.create: true.
#>   - The image docker.io/bitnamilegacy/kafka:4.0.0-debian-12-r10 was replaced, because it gets no more updates (KK4013).
#>   - Fields that were not imported from StatefulSet kafka-controller: securityContext, containers[kafka].securityContext.
