# yaml-language-server: $schema=kafka-k3s.schema.json
# Made of users: a new cluster, with empty disks. Beside the old one it needs another name or
# namespace.
apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: events, namespace: bitnami}
spec:
  # Instead of the image bitnami/kafka:4.0.0: it gets no more updates (KK4013).
  version: 4.0.0
  # To reuse the old disks instead (docs/taking-over-disks.md), write clusterId and bootstrap:
  # false, and here runAsUser: 1001 and storage.logDir: data.
  nodePools:
    events: {replicas: 1, storage: {size: 20Gi}}
  # The clients of CLIENT used SASL_PLAINTEXT with PLAIN; here they need SASL_SSL with
  # SCRAM-SHA-512.
  listeners: {CLIENT: {port: 9092, for: clients}}
  # Keys are not copied: mvn kafka-k3s:secrets makes this Secret.
  tls: {secret: events-tls}
  # Passwords are not copied. Clients have the permissions under users.
  authentication: scram-sha-512
  users: {shop: {superUser: true}, billing: {superUser: true}}
  config:
    # Kafka's default, on which clients may rely.
    auto.create.topics.enable: true
# Replaced by this file: StatefulSet events.
# Variables that are not carried over: KAFKA_CLIENT_PASSWORDS.
# Not in here: StatefulSet hub in calls, ConfigMap setup in calls, Job setup in calls, StatefulSet
# events in scram, ConfigMap broker in scram, Secret login in file, StatefulSet events in file, Pod
# kafka in script.
# Settings replaced with generated values: controller.listener.names, controller.quorum.voters,
# inter.broker.listener.name, listener.security.protocol.map, listeners, node.id, process.roles,
# sasl.enabled.mechanisms.
