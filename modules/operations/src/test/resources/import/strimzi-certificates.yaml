# yaml-language-server: $schema=kafka-k3s.schema.json
# Made of strimzi-certificates: a new cluster, with empty disks. Beside the old one it needs another
# name or namespace.
apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: bus, namespace: bus}
spec:
  version: 4.0.0
  # To reuse the old disks instead (docs/taking-over-disks.md), write clusterId and bootstrap:
  # false, and here runAsUser: 1001 and storage.logDir: kafka-log<id>.
  nodePools:
    dual: {replicas: 3, storage: {size: 20Gi}}
  restarter: true
  # The new cluster has no Service for bus-kafka-bootstrap:9093. Point clients to
  # bus-bootstrap:9093.
  listeners: {TLS: {port: 9093, for: clients}}
  # Keys are not copied: mvn kafka-k3s:secrets makes this Secret.
  tls: {secret: bus-tls}
  # Passwords are not copied. Clients have the permissions under users.
  authentication: mutual-tls
  users: {ops: {superUser: true}}
# Replaced by this file: Kafka bus, KafkaNodePool dual, KafkaUser ops.
# Not carried over from Kafka bus: kafka.authorization.superUsers[1].
