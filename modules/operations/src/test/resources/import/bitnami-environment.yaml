# yaml-language-server: $schema=kafka-k3s.schema.json
# Imported from bitnami-environment. This file describes a new cluster with empty disks. To run it
# next to the old cluster, give it another name or namespace.
apiVersion: kafka-k3s/v1
kind: KafkaCluster
# The Service kafka is now headless, and clusterIP cannot be changed in place. Delete the old
# Service before you apply the bundle, or rename the cluster.
metadata: {name: kafka, namespace: messaging}
spec:
  # The image docker.io/bitnamilegacy/kafka:3.9.0-debian-12-r4 was replaced, because it gets no more
  # updates (KK4013).
  version: 3.9.0
  namespace:
    # The bundle has no Namespace, because its Pod Security level could reject the pods that already
    # run there. For a new namespace, set namespace.create: true.
    create: false
  # To reuse the old disks instead (docs/taking-over-disks.md), set clusterId and bootstrap: false.
  # In the node pool, also set runAsUser: 1001 and storage.logDir: data.
  # The StorageClass of the brokers was the default class and is now local-path.
  # The brokers now need 3 Kubernetes nodes, because of their anti-affinity. To let them share a
  # node, which can block its drain and breaks the guarantees, set spread: preferred.
  nodePools:
    kafka:
      replicas: 3
      storage: {size: 8Gi}
      resources: {requests: {memory: 1536Mi}, limits: {memory: 2Gi}}
  restarter: true
  # With false, Kafka is unmodified. With true, the plugin's agent runs in its JVM (docs/agent.md).
  agent: false
  config:
    # This is Kafka's default. It is kept because clients may rely on it.
    auto.create.topics.enable: true
    # This is Kafka's default: no size limit. If you remove it, the plugin derives a limit from the
    # disk size, and Kafka deletes the oldest records beyond that limit.
    log.retention.bytes: -1
  guarantees: {writes: {nodeFailures: 1}, durability: {nodeFailures: 1}}
  # As in the old cluster, clients have full access without authentication. To restrict them, see
  # docs/security.md.
  # The new cluster has no Service for kafka-headless:9092, kafka-headless:9094. Point clients to
  # kafka-bootstrap:9092.
# This file replaces these objects: StatefulSet kafka, Service kafka-headless, Service kafka.
# Fields that were not imported from StatefulSet kafka: securityContext, containers[kafka].command,
# containers[kafka].livenessProbe, containers[kafka].readinessProbe.
# Environment variables that were not imported: KAFKA_KRAFT_CLUSTER_ID, ALLOW_PLAINTEXT_LISTENER.
# These settings were not imported, because the plugin generates their values: advertised.listeners,
# controller.listener.names, controller.quorum.voters, inter.broker.listener.name,
# listener.security.protocol.map, listeners, node.id, process.roles.

#> Records at risk:
#>   - The new cluster starts with empty disks. To copy the records, see docs/migrating.md.
#> Clients must change:
#>   - The Service kafka is now headless, and clusterIP cannot be changed in place. Delete the old Service before you apply the bundle, or rename the cluster.
#>   - The new cluster has no Service for kafka-headless:9092, kafka-headless:9094. Point clients to kafka-bootstrap:9092.
#> Risks that remain:
#>   - As in the old cluster, clients have full access without authentication. To restrict them, see docs/security.md.
#> Other differences:
#>   - initial.broker.registration.timeout.ms was 60000 and is now 600000.
#>   - listener.name.client.max.connections was unset and is now 6000.
#>   - log.cleaner.dedupe.buffer.size was 134217728 and is now 67108864.
#>   - log.cleaner.io.max.bytes.per.second was unlimited and is now 41943040.
#>   - log.flush.interval.messages was 9223372036854775807 and is now 1.
#>   - log.segment.bytes was 1073741824 and is now 134217728.
#>   - log.segment.delete.delay.ms was 60000 and is now 10000.
#>   - max.connections.per.ip was 2147483647 and is now 1800.
#>   - The StorageClass of the brokers was the default class and is now local-path.
#>   - The brokers now need 3 Kubernetes nodes, because of their anti-affinity. To let them share a node, which can block its drain and breaks the guarantees, set spread: preferred.
#>   - The listener INTERNAL was internal (port 9094, PLAINTEXT) and is now removed.
#>   - The bundle has no Namespace, because its Pod Security level could reject the pods that already run there. For a new namespace, set namespace.create: true.
#>   - The image docker.io/bitnamilegacy/kafka:3.9.0-debian-12-r4 was replaced, because it gets no more updates (KK4013).
#>   - Fields that were not imported from StatefulSet kafka: securityContext, containers[kafka].command, containers[kafka].livenessProbe, containers[kafka].readinessProbe.
#>   - Environment variables that were not imported: KAFKA_KRAFT_CLUSTER_ID, ALLOW_PLAINTEXT_LISTENER.
