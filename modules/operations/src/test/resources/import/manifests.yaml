# yaml-language-server: $schema=kafka-k3s.schema.json
# Imported from manifests. This file describes a new cluster with empty disks. To run it next to the
# old cluster, give it another name or namespace.
apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: kafka, namespace: kafka}
spec:
  # The image confluentinc/cp-kafka:latest was replaced, because its tag names no Kafka release.
  # This is the newest supported release (KK9001).
  version: 4.4.0
  namespace:
    # The bundle has no Namespace, because its Pod Security level could reject the pods that already
    # run there. For a new namespace, set namespace.create: true.
    create: false
  # Several Kafka nodes had the same id, so the ids were taken from the list of quorum voters
  # (KK2101).
  # The StorageClass of the brokers was the default class and is now local-path.
  # The CPU request of the brokers was not set and is now 500m.
  # The memory request of the brokers was not set and is now 1Gi.
  # The memory limit of the brokers was not set and is now 1Gi.
  # The heap size of the brokers was not set and is now 512Mi.
  nodePools:
    kafka: {replicas: 3, firstNodeId: 1, storage: {size: 10Gi}}
  restarter: true
  # With false, Kafka is unmodified. With true, the plugin's agent runs in its JVM (docs/agent.md).
  agent: false
  config:
    num.partitions: 3
    # This is Kafka's default: no size limit. If you remove it, the plugin derives a limit from the
    # disk size, and Kafka deletes the oldest records beyond that limit.
    log.retention.bytes: -1
  guarantees: {writes: {nodeFailures: 1}, durability: {nodeFailures: 1}}
  # As in the old cluster, clients have full access without authentication. To restrict them, see
  # docs/security.md.
# This file replaces these objects: StatefulSet kafka, Service kafka, ConfigMap kafka-config.
# Fields that were not imported from StatefulSet kafka: affinity.podAntiAffinity,
# initContainers[copy-kafka-secrets], containers[kafka].readinessProbe,
# containers[kafka].livenessProbe, volumes[kafka-secrets-data], volumes[kafka-secrets].
# Objects that were not imported: Namespace kafka, Secret kafka-secrets.
# These settings were not imported, because the plugin generates their values: advertised.listeners,
# broker.id, controller.listener.names, controller.quorum.voters, inter.broker.listener.name,
# listeners, log.dirs.

#> Records at risk:
#>   - The new cluster starts with empty disks. To copy the records, see docs/migrating.md.
#> Risks that remain:
#>   - As in the old cluster, clients have full access without authentication. To restrict them, see docs/security.md.
#> Other differences:
#>   - initial.broker.registration.timeout.ms was 60000 and is now 600000.
#>   - listener.name.client.max.connections was unset and is now 3000.
#>   - log.cleaner.dedupe.buffer.size was 134217728 and is now 33554432.
#>   - log.cleaner.io.max.bytes.per.second was unlimited and is now 53477376.
#>   - log.flush.interval.messages was 9223372036854775807 and is now 1.
#>   - log.segment.bytes was 1073741824 and is now 134217728.
#>   - log.segment.delete.delay.ms was 60000 and is now 10000.
#>   - max.connections.per.ip was 2147483647 and is now 900.
#>   - The Kafka version was unknown and is now 4.4.0.
#>   - The StorageClass of the brokers was the default class and is now local-path.
#>   - The CPU request of the brokers was not set and is now 500m.
#>   - The memory request of the brokers was not set and is now 1Gi.
#>   - The memory limit of the brokers was not set and is now 1Gi.
#>   - The heap size of the brokers was not set and is now 512Mi.
#>   - The bundle has no Namespace, because its Pod Security level could reject the pods that already run there. For a new namespace, set namespace.create: true.
#>   - The image confluentinc/cp-kafka:latest was replaced, because its tag names no Kafka release. This is the newest supported release (KK9001).
#>   - Several Kafka nodes had the same id, so the ids were taken from the list of quorum voters (KK2101).
#>   - Fields that were not imported from StatefulSet kafka: affinity.podAntiAffinity, initContainers[copy-kafka-secrets], containers[kafka].readinessProbe, containers[kafka].livenessProbe, volumes[kafka-secrets-data], volumes[kafka-secrets].
