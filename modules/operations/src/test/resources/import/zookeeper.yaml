# yaml-language-server: $schema=kafka-k3s.schema.json
# Imported from zookeeper. This file describes a new cluster with empty disks. To run it next to the
# old cluster, give it another name or namespace.
apiVersion: kafka-k3s/v1
kind: KafkaCluster
# The manifests have no namespace, so the cluster's name is used. Check metadata.namespace.
metadata: {name: kafka}
spec:
  # The image confluentinc/cp-kafka:7.3.2 was replaced, because its release is not supported. The
  # nearest supported release is 3.9.2 (KK0005).
  version: 3.9.2
  namespace:
    # The bundle has no Namespace, because its Pod Security level could reject the pods that already
    # run there. For a new namespace, set namespace.create: true.
    create: false
  # The manifests run Kafka with ZooKeeper. The new cluster uses KRaft, so its brokers are also
  # controllers (KK3019).
  # The number of known KRaft controllers was 0 and is now 3.
  # The StorageClass of the brokers was the default class and is now local-path.
  # The memory limit of the brokers was not set and is now 2Gi.
  # The brokers now need 3 Kubernetes nodes, because of their anti-affinity. To let them share a
  # node, which can block its drain and breaks the guarantees, set spread: preferred.
  nodePools:
    kafka:
      replicas: 3
      storage: {size: 10Gi}
      resources: {requests: {memory: 2Gi}, limits: {memory: 2Gi}}
      terminationGracePeriodSeconds: 300
  restarter: true
  # With false, Kafka is unmodified. With true, the plugin's agent runs in its JVM (docs/agent.md).
  agent: false
  # The new cluster has no Service for kafka-hs:9093. Point clients to kafka-bootstrap:9093.
  listeners: {PLAINTEXT: {port: 9093, for: clients}, CONTROLLER: {port: 9097, for: controllers}}
  config:
    # This is Kafka's default. It is kept because clients may rely on it.
    auto.create.topics.enable: true
    # This is Kafka's default: no size limit. If you remove it, the plugin derives a limit from the
    # disk size, and Kafka deletes the oldest records beyond that limit.
    log.retention.bytes: -1
    # Left out: zookeeper.connect: zk-cs:2181 (KK3010: zookeeper.connect is for clusters with
    # ZooKeeper and has no effect in a KRaft cluster)
  guarantees: {writes: {nodeFailures: 1}, durability: {nodeFailures: 1}}
  # As in the old cluster, clients have full access without authentication. To restrict them, see
  # docs/security.md.
# This file replaces these objects: StatefulSet kafka, Service kafka-hs, PodDisruptionBudget
# kafka-pdb.
# Fields that were not imported from StatefulSet kafka: containers[k8skafka].command,
# containers[k8skafka].readinessProbe.
# Fields that were not imported from PodDisruptionBudget kafka-pdb: minAvailable.
# Objects that were not imported: Service zk-hs, Service zk-cs, PodDisruptionBudget zk-pdb,
# StatefulSet zk.
# These settings were not imported, because the plugin generates their values: advertised.listeners,
# broker.id.

#> Records at risk:
#>   - The new cluster starts with empty disks. To copy the records, see docs/migrating.md.
#> Not compared:
#>   - The manifests have no namespace, so the cluster's name is used. Check metadata.namespace.
#> Clients must change:
#>   - The new cluster has no Service for kafka-hs:9093. Point clients to kafka-bootstrap:9093.
#> Risks that remain:
#>   - As in the old cluster, clients have full access without authentication. To restrict them, see docs/security.md.
#> Other differences:
#>   - initial.broker.registration.timeout.ms was 60000 and is now 600000.
#>   - listener.name.plaintext.max.connections was unset and is now 6000.
#>   - log.cleaner.dedupe.buffer.size was 134217728 and is now 67108864.
#>   - log.cleaner.io.max.bytes.per.second was unlimited and is now 53477376.
#>   - log.flush.interval.messages was 9223372036854775807 and is now 1.
#>   - log.segment.bytes was 1073741824 and is now 134217728.
#>   - log.segment.delete.delay.ms was 60000 and is now 10000.
#>   - max.connections.per.ip was 2147483647 and is now 1800.
#>   - zookeeper.connect was zk-cs:2181 and is now unset (KK3010).
#>   - The Kafka version was unknown and is now 3.9.2.
#>   - The number of known KRaft controllers was 0 and is now 3.
#>   - The StorageClass of the brokers was the default class and is now local-path.
#>   - The memory limit of the brokers was not set and is now 2Gi.
#>   - The brokers now need 3 Kubernetes nodes, because of their anti-affinity. To let them share a node, which can block its drain and breaks the guarantees, set spread: preferred.
#>   - The bundle has no Namespace, because its Pod Security level could reject the pods that already run there. For a new namespace, set namespace.create: true.
#>   - The image confluentinc/cp-kafka:7.3.2 was replaced, because its release is not supported. The nearest supported release is 3.9.2 (KK0005).
#>   - Fields that were not imported from StatefulSet kafka: containers[k8skafka].command, containers[k8skafka].readinessProbe.
#>   - Fields that were not imported from PodDisruptionBudget kafka-pdb: minAvailable.
