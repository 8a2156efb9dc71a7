# yaml-language-server: $schema=kafka-k3s.schema.json
# Made of bitnami-chart: a new cluster, with empty disks. Beside the old one it needs another name
# or namespace.
apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: kafka, namespace: kafka}
spec:
  # Instead of the image docker.io/bitnamilegacy/kafka:4.0.0-debian-12-r10: it gets no more updates
  # (KK4013).
  version: 4.0.0
  # To reuse the old disks instead (docs/taking-over-disks.md), write clusterId and bootstrap:
  # false, and here runAsUser: 1001 and storage.logDir: data.
  nodePools:
    controller: {replicas: 3, storage: {size: 8Gi}}
  restarter: true
  config:
    # Kafka's default, on which clients may rely.
    auto.create.topics.enable: true
    log.retention.hours: 720
  # The new cluster has no Service for kafka-controller-headless:9092. Point clients to
  # kafka-bootstrap:9092.
# Replaced by this file: StatefulSet kafka-controller, Service kafka-controller-headless.
# Not carried over from StatefulSet kafka-controller: securityContext,
# containers[kafka].securityContext.
# Settings replaced with generated values: advertised.listeners, controller.listener.names,
# inter.broker.listener.name, listener.security.protocol.map, listeners, process.roles.
