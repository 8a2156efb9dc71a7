# yaml-language-server: $schema=kafka-k3s.schema.json
# Made of bitnami-environment: a new cluster, with empty disks. Beside the old one it needs another
# name or namespace.
apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: kafka, namespace: messaging}
spec:
  # Instead of the image docker.io/bitnamilegacy/kafka:3.9.0-debian-12-r4: it gets no more updates
  # (KK4013).
  version: 3.9.0
  # To reuse the old disks instead (docs/taking-over-disks.md), write clusterId and bootstrap:
  # false, and here runAsUser: 1001 and storage.logDir: data.
  nodePools:
    kafka:
      replicas: 3
      storage: {size: 8Gi}
      resources: {requests: {memory: 1536Mi}, limits: {memory: 2Gi}}
  restarter: true
  config:
    # Kafka's default, on which clients may rely.
    auto.create.topics.enable: true
  # The new cluster has no Service for kafka-headless:9092, kafka-headless:9094. Point clients to
  # kafka-bootstrap:9092.
# Replaced by this file: StatefulSet kafka, Service kafka-headless, Service kafka.
# Not carried over from StatefulSet kafka: securityContext, containers[kafka].command,
# containers[kafka].livenessProbe, containers[kafka].readinessProbe.
# Variables that are not carried over: KAFKA_KRAFT_CLUSTER_ID, ALLOW_PLAINTEXT_LISTENER.
# Settings replaced with generated values: advertised.listeners, controller.listener.names,
# controller.quorum.voters, inter.broker.listener.name, listener.security.protocol.map, listeners,
# node.id, process.roles.
