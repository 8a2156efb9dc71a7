# yaml-language-server: $schema=kafka-k3s.schema.json
# Imported from strimzi-volumes. This file reuses the disks of the old cluster, so follow
# docs/taking-over-disks.md. For a new cluster, remove clusterId, bootstrap, runAsUser and logDir.
apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: store, namespace: store}
spec:
  version: 4.3.1
  clusterId: 8nTq4mJZQ1yS5G1kxwH0aA
  namespace:
    # The bundle has no Namespace, because its Pod Security level could reject the pods that already
    # run there. For a new namespace, set namespace.create: true.
    create: false
  bootstrap: false
  # The storage of the brokers was 1Ti + 500Gi and is now 500Gi + 500Gi.
  # The CPU request of the brokers was not set and is now 500m.
  # The memory request of the brokers was not set and is now 1Gi.
  # The memory limit of the brokers was not set and is now 1Gi.
  # The heap size of the brokers was not set and is now 512Mi.
  # The brokers now need 3 Kubernetes nodes, because of their anti-affinity. To let them share a
  # node, which can block its drain and breaks the guarantees, set spread: preferred.
  nodePools:
    mixed:
      replicas: 3
      runAsUser: 1001
      # The volumes had different sizes: 1Ti, 500Gi. The class longhorn is not part of K3s. Unless
      # it is installed, new PVCs stay Pending. K3s comes with the class local-path.
      storage: {size: 500Gi, class: longhorn, volumes: 2, logDir: kafka-log<id>}
  restarter: true
  # With false, Kafka is unmodified. With true, the plugin's agent runs in its JVM (docs/agent.md).
  agent: false
  config:
    # This is Kafka's default. It is kept because clients may rely on it.
    auto.create.topics.enable: true
    # default.replication.factor was 1 and is now 3.
    # min.insync.replicas was 1 and is now 2.
  # As in the old cluster, clients have full access without authentication. To restrict them, see
  # docs/security.md.
  # The new cluster has no Service for store-kafka-bootstrap:9092. Point clients to
  # store-bootstrap:9092.
  # The file states no guarantees, because the topics on the old disks were created with other
  # replication settings.
# This file replaces these objects: Kafka store, KafkaNodePool mixed.

#> Records at risk:
#>   - The storage of the brokers was 1Ti + 500Gi and is now 500Gi + 500Gi.
#> Clients must change:
#>   - The new cluster has no Service for store-kafka-bootstrap:9092. Point clients to store-bootstrap:9092.
#> Risks that remain:
#>   - As in the old cluster, clients have full access without authentication. To restrict them, see docs/security.md.
#> Other differences:
#>   - default.replication.factor was 1 and is now 3.
#>   - initial.broker.registration.timeout.ms was 60000 and is now 600000.
#>   - listener.name.client.max.connections was unset and is now 3000.
#>   - log.cleaner.dedupe.buffer.size was 134217728 and is now 33554432.
#>   - log.cleaner.io.max.bytes.per.second was unlimited and is now 106954752.
#>   - log.segment.delete.delay.ms was 60000 and is now 10000.
#>   - max.connections.per.ip was 2147483647 and is now 900.
#>   - min.insync.replicas was 1 and is now 2.
#>   - The CPU request of the brokers was not set and is now 500m.
#>   - The memory request of the brokers was not set and is now 1Gi.
#>   - The memory limit of the brokers was not set and is now 1Gi.
#>   - The heap size of the brokers was not set and is now 512Mi.
#>   - The brokers now need 3 Kubernetes nodes, because of their anti-affinity. To let them share a node, which can block its drain and breaks the guarantees, set spread: preferred.
#>   - The bundle has no Namespace, because its Pod Security level could reject the pods that already run there. For a new namespace, set namespace.create: true.
