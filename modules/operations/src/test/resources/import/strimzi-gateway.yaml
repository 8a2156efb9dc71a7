# yaml-language-server: $schema=kafka-k3s.schema.json
# Imported from strimzi-gateway. This file describes a new cluster with empty disks. To run it next
# to the old cluster, give it another name or namespace.
apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: plant, namespace: streaming}
spec:
  version: 4.3.1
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
    mixed: {replicas: 3, storage: {size: 20Gi}}
  restarter: true
  # With false, Kafka is unmodified. With true, the plugin's agent runs in its JVM (docs/agent.md).
  agent: false
  # Left out: plain, port 9092. This listener had no authentication, and only ACLs restricted its
  # clients. With authentication: none, they would have full access.
  # Only pods can connect to the external listener gateway, tlsroute (kafka.plant.example.org). Add
  # expose to make it reachable from outside Kubernetes. Under expose, set the host that its clients
  # connect to.
  # The new cluster has no Service for plant-kafka-bootstrap:9092. Point clients to
  # plant-bootstrap:9094.
  listeners: {GATEWAY: {port: 9094, for: clients}, REPLICATION: {port: 9097, for: brokers}}
  # The TLS keys were not imported. Run mvn kafka-k3s:secrets to create this Secret.
  tls: {secret: plant-tls}
  # Passwords were not imported. Each client gets the permissions that are listed under users.
  authentication: scram-sha-512
  users: {scada: {writes: [readings]}}
  config:
    # This is Kafka's default. It is kept because clients may rely on it.
    auto.create.topics.enable: true
    # This is Kafka's default: no size limit. If you remove it, the plugin derives a limit from the
    # disk size, and Kafka deletes the oldest records beyond that limit.
    log.retention.bytes: -1
    # default.replication.factor was 1 and is now 3.
    # min.insync.replicas was 1 and is now 2.
  topics: {readings: {partitions: 12, replicationFactor: 3}}
  guarantees: {writes: {nodeFailures: 1}, durability: {nodeFailures: 1}}
# This file replaces these objects: Kafka plant, KafkaNodePool mixed, KafkaUser scada, KafkaTopic
# readings.
# Fields that were not imported from Kafka plant: kafka.listeners[gateway].configuration.parentRefs,
# kafka.listeners[gateway].configuration.hostTemplate.

#> Records at risk:
#>   - The new cluster starts with empty disks. To copy the records, see docs/migrating.md.
#> Clients must change:
#>   - The listener plain was internal (port 9092, PLAINTEXT) and is now removed.
#>   - The listener gateway was external (port 9094, SASL_SSL, SCRAM-SHA-512) and is now internal (port 9094, SASL_SSL, SCRAM-SHA-512).
#>   - The new cluster has no Service for plant-kafka-bootstrap:9092. Point clients to plant-bootstrap:9094.
#>   - The TLS keys were not imported. Run mvn kafka-k3s:secrets to create this Secret.
#>   - Passwords were not imported. Each client gets the permissions that are listed under users.
#> Other differences:
#>   - connection.failed.authentication.delay.ms was 100 and is now 1000.
#>   - connections.max.reauth.ms was 0 and is now 600000.
#>   - default.replication.factor was 1 and is now 3.
#>   - initial.broker.registration.timeout.ms was 60000 and is now 600000.
#>   - listener.name.gateway.max.connections was unset and is now 3000.
#>   - log.cleaner.dedupe.buffer.size was 134217728 and is now 33554432.
#>   - log.cleaner.io.max.bytes.per.second was unlimited and is now 106954752.
#>   - log.flush.interval.messages was 9223372036854775807 and is now 1.
#>   - log.segment.bytes was 1073741824 and is now 134217728.
#>   - log.segment.delete.delay.ms was 60000 and is now 10000.
#>   - max.connections.per.ip was 2147483647 and is now 900.
#>   - min.insync.replicas was 1 and is now 2.
#>   - The StorageClass of the brokers was the default class and is now local-path.
#>   - The CPU request of the brokers was not set and is now 500m.
#>   - The memory request of the brokers was not set and is now 1Gi.
#>   - The memory limit of the brokers was not set and is now 1Gi.
#>   - The heap size of the brokers was not set and is now 512Mi.
#>   - The brokers now need 3 Kubernetes nodes, because of their anti-affinity. To let them share a node, which can block its drain and breaks the guarantees, set spread: preferred.
#>   - The bundle has no Namespace, because its Pod Security level could reject the pods that already run there. For a new namespace, set namespace.create: true.
#>   - Fields that were not imported from Kafka plant: kafka.listeners[gateway].configuration.parentRefs, kafka.listeners[gateway].configuration.hostTemplate.
