# yaml-language-server: $schema=kafka-k3s.schema.json
# Imported from deployment-per-broker. This file describes a new cluster with empty disks. To run it
# next to the old cluster, give it another name or namespace.
apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: kafka, namespace: streams}
spec:
  # The cluster gets a new id, because two clusters must not share the id Mk3OEYBSD34fcwNTJENDM2Qg
  # (KK2111).
  version: 3.9.0
  namespace:
    # The bundle has no Namespace, because its Pod Security level could reject the pods that already
    # run there. For a new namespace, set namespace.create: true.
    create: false
  # The StorageClass of the brokers was the default class and is now local-path.
  # The CPU request of the brokers was not set and is now 500m.
  # The memory request of the brokers was not set and is now 1Gi.
  # The memory limit of the brokers was not set and is now 1Gi.
  # The heap size of the brokers was not set and is now 512Mi.
  # The brokers now need 3 Kubernetes nodes, because of their anti-affinity. To let them share a
  # node, which can block its drain and breaks the guarantees, set spread: preferred.
  nodePools:
    kafka: {replicas: 3, firstNodeId: 1, storage: {size: 5Gi}}
  restarter: true
  # With false, Kafka is unmodified. With true, the plugin's agent runs in its JVM (docs/agent.md).
  agent: false
  # Left out: EXTERNAL with expose: {type: NodePort, host: 10.0.0.11, port: 30089} (KK8001: external
  # clients without authentication)
  # The new cluster has no Service for kafka-1:29092, kafka-1:9092, kafka-2:29092, kafka-2:9092,
  # kafka-3:29092, kafka-3:9092. Point clients to kafka-bootstrap:29092.
  listeners: {INTERNAL: {port: 29092, for: clients}}
  config:
    # This is Kafka's default. It is kept because clients may rely on it.
    auto.create.topics.enable: true
    # This is Kafka's default: no size limit. If you remove it, the plugin derives a limit from the
    # disk size, and Kafka deletes the oldest records beyond that limit.
    log.retention.bytes: -1
    # default.replication.factor was 1 and is now 3.
    # min.insync.replicas was 1 and is now 2.
  guarantees: {writes: {nodeFailures: 1}, durability: {nodeFailures: 1}}
  # As in the old cluster, clients have full access without authentication. To restrict them, see
  # docs/security.md.
# This file replaces these objects: Deployment kafka-1, Deployment kafka-2, Deployment kafka-3,
# Service kafka-1, Service kafka-2, Service kafka-3.
# Fields that were not imported from Deployment kafka-1: strategy, volumes[data].
# Fields that were not imported from Deployment kafka-2: strategy, volumes[data].
# Fields that were not imported from Deployment kafka-3: strategy, volumes[data].
# Fields that were not imported from Service kafka-1: type, ports[external].nodePort.
# Fields that were not imported from Service kafka-2: type, ports[external].nodePort.
# Fields that were not imported from Service kafka-3: type, ports[external].nodePort.
# Objects that were not imported: PersistentVolumeClaim kafka-data-1, PersistentVolumeClaim
# kafka-data-2, PersistentVolumeClaim kafka-data-3.
# These settings were not imported, because the plugin generates their values: advertised.listeners,
# controller.listener.names, controller.quorum.voters, inter.broker.listener.name,
# listener.security.protocol.map, listeners, log.dirs, node.id, process.roles.

#> Records at risk:
#>   - The new cluster starts with empty disks. To copy the records, see docs/migrating.md.
#> Clients must change:
#>   - The listener INTERNAL was external (port 29092, PLAINTEXT) and is now internal (port 29092, PLAINTEXT).
#>   - The listener EXTERNAL was external (port 9092, PLAINTEXT) and is now removed.
#>   - The new cluster has no Service for kafka-1:29092, kafka-1:9092, kafka-2:29092, kafka-2:9092, kafka-3:29092, kafka-3:9092. Point clients to kafka-bootstrap:29092.
#> Risks that remain:
#>   - As in the old cluster, clients have full access without authentication. To restrict them, see docs/security.md.
#> Other differences:
#>   - default.replication.factor was 1 and is now 3.
#>   - initial.broker.registration.timeout.ms was 60000 and is now 600000.
#>   - listener.name.internal.max.connections was unset and is now 3000.
#>   - log.cleaner.dedupe.buffer.size was 134217728 and is now 33554432.
#>   - log.cleaner.io.max.bytes.per.second was unlimited and is now 33554432.
#>   - log.flush.interval.messages was 9223372036854775807 and is now 1.
#>   - log.segment.bytes was 1073741824 and is now 134217728.
#>   - log.segment.delete.delay.ms was 60000 and is now 7000.
#>   - max.connections.per.ip was 2147483647 and is now 900.
#>   - min.insync.replicas was 1 and is now 2.
#>   - The StorageClass of the brokers was the default class and is now local-path.
#>   - The CPU request of the brokers was not set and is now 500m.
#>   - The memory request of the brokers was not set and is now 1Gi.
#>   - The memory limit of the brokers was not set and is now 1Gi.
#>   - The heap size of the brokers was not set and is now 512Mi.
#>   - The brokers now need 3 Kubernetes nodes, because of their anti-affinity. To let them share a node, which can block its drain and breaks the guarantees, set spread: preferred.
#>   - The bundle has no Namespace, because its Pod Security level could reject the pods that already run there. For a new namespace, set namespace.create: true.
#>   - The cluster gets a new id, because two clusters must not share the id Mk3OEYBSD34fcwNTJENDM2Qg (KK2111).
#>   - Fields that were not imported from Deployment kafka-1: strategy, volumes[data].
#>   - Fields that were not imported from Deployment kafka-2: strategy, volumes[data].
#>   - Fields that were not imported from Deployment kafka-3: strategy, volumes[data].
#>   - Fields that were not imported from Service kafka-1: type, ports[external].nodePort.
#>   - Fields that were not imported from Service kafka-2: type, ports[external].nodePort.
#>   - Fields that were not imported from Service kafka-3: type, ports[external].nodePort.
