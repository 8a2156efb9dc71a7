# yaml-language-server: $schema=kafka-k3s.schema.json
# Made of strimzi-gateway: a new cluster, with empty disks. Beside the old one it needs another name
# or namespace.
apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: plant, namespace: streaming}
spec:
  version: 4.3.1
  # To reuse the old disks instead (docs/taking-over-disks.md), write clusterId and bootstrap:
  # false, and here runAsUser: 1001 and storage.logDir: kafka-log<id>.
  nodePools:
    mixed: {replicas: 3, storage: {size: 20Gi}}
  restarter: true
  # Left out: plain, port 9092. It had no authentication, so ACLs restricted its clients; with
  # authentication: none they could do everything.
  # Only pods can connect to the external listener gateway, tlsroute (kafka.plant.example.org). Add
  # expose, with the host that its clients connect to.
  # The new cluster has no Service for plant-kafka-bootstrap:9092. Point clients to
  # plant-bootstrap:9094.
  listeners: {GATEWAY: {port: 9094, for: clients}, REPLICATION: {port: 9097, for: brokers}}
  # Keys are not copied: mvn kafka-k3s:secrets makes this Secret.
  tls: {secret: plant-tls}
  # Passwords are not copied. Clients have the permissions under users.
  authentication: scram-sha-512
  users: {scada: {writes: [readings]}}
  config:
    # Kafka's default, on which clients may rely.
    auto.create.topics.enable: true
  topics: {readings: {partitions: 12, replicationFactor: 3}}
# Replaced by this file: Kafka plant, KafkaNodePool mixed, KafkaUser scada, KafkaTopic readings.
# Not carried over from Kafka plant: kafka.listeners[gateway].configuration.parentRefs,
# kafka.listeners[gateway].configuration.hostTemplate.
