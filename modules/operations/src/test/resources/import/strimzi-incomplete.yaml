# yaml-language-server: $schema=kafka-k3s.schema.json
# Imported from strimzi-incomplete. This file describes a new cluster with empty disks. To run it
# next to the old cluster, give it another name or namespace.
apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: bus, namespace: bus}
spec:
  version: 4.1.2
  namespace:
    # The bundle has no Namespace, because its Pod Security level could reject the pods that already
    # run there. For a new namespace, set namespace.create: true.
    create: false
  # The manifests have no KafkaNodePool for this cluster. Check and correct the replicas and the
  # storage.
  # The number of known KRaft controllers was 0 and is now 1.
  # The StorageClass of the brokers was the default class and is now local-path.
  # The CPU request of the brokers was not set and is now 500m.
  # The memory request of the brokers was not set and is now 1Gi.
  # The memory limit of the brokers was not set and is now 1Gi.
  # The heap size of the brokers was not set and is now 512Mi.
  nodePools:
    bus: {replicas: 1, storage: {size: 5Gi}}
  # With false, Kafka is unmodified. With true, the plugin's agent runs in its JVM (docs/agent.md).
  agent: false
  config:
    # This is Kafka's default: no size limit. If you remove it, the plugin derives a limit from the
    # disk size, and Kafka deletes the oldest records beyond that limit.
    log.retention.bytes: -1
  # As in the old cluster, clients have full access without authentication. To restrict them, see
  # docs/security.md.
  # The new cluster has no Service for bus-kafka-bootstrap:9092. Point clients to
  # bus-bootstrap:9092.
# This file replaces these objects: Kafka bus.

#> Records at risk:
#>   - The new cluster starts with empty disks. To copy the records, see docs/migrating.md.
#> Clients must change:
#>   - The new cluster has no Service for bus-kafka-bootstrap:9092. Point clients to bus-bootstrap:9092.
#> Risks that remain:
#>   - As in the old cluster, clients have full access without authentication. To restrict them, see docs/security.md.
#> Other differences:
#>   - initial.broker.registration.timeout.ms was 60000 and is now 600000.
#>   - listener.name.client.max.connections was unset and is now 3000.
#>   - log.cleaner.dedupe.buffer.size was 134217728 and is now 33554432.
#>   - log.cleaner.io.max.bytes.per.second was unlimited and is now 33554432.
#>   - log.flush.interval.messages was 9223372036854775807 and is now 1.
#>   - log.segment.bytes was 1073741824 and is now 134217728.
#>   - log.segment.delete.delay.ms was 60000 and is now 7000.
#>   - max.connections.per.ip was 2147483647 and is now 900.
#>   - offsets.topic.replication.factor was 3 and is now 1.
#>   - share.coordinator.state.topic.min.isr was 2 and is now 1.
#>   - share.coordinator.state.topic.replication.factor was 3 and is now 1.
#>   - transaction.state.log.min.isr was 2 and is now 1.
#>   - transaction.state.log.replication.factor was 3 and is now 1.
#>   - The number of known KRaft controllers was 0 and is now 1.
#>   - The StorageClass of the brokers was the default class and is now local-path.
#>   - The CPU request of the brokers was not set and is now 500m.
#>   - The memory request of the brokers was not set and is now 1Gi.
#>   - The memory limit of the brokers was not set and is now 1Gi.
#>   - The heap size of the brokers was not set and is now 512Mi.
#>   - The bundle has no Namespace, because its Pod Security level could reject the pods that already run there. For a new namespace, set namespace.create: true.
