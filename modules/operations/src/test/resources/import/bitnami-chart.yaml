# yaml-language-server: $schema=kafka-k3s.schema.json
# Imported from bitnami-chart. This file describes a new cluster with empty disks. To run it next to
# the old cluster, give it another name or namespace.
apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: kafka, namespace: kafka}
spec:
  # The image docker.io/bitnamilegacy/kafka:4.0.0-debian-12-r10 was replaced, because it gets no
  # more updates (KK4013).
  version: 4.0.0
  # To reuse the old disks instead (docs/taking-over-disks.md), set clusterId and bootstrap: false.
  # In the node pool, also set runAsUser: 1001 and storage.logDir: data.
  nodePools:
    controller: {replicas: 3, storage: {size: 8Gi}}
  restarter: true
  config:
    # This is Kafka's default. It is kept because clients may rely on it.
    auto.create.topics.enable: true
    log.retention.hours: 720
  # The new cluster has no Service for kafka-controller-headless:9092. Point clients to
  # kafka-bootstrap:9092.
# This file replaces these objects: StatefulSet kafka-controller, Service kafka-controller-headless.
# Fields that were not imported from StatefulSet kafka-controller: securityContext,
# containers[kafka].securityContext.
# These settings were not imported, because the plugin generates their values: advertised.listeners,
# controller.listener.names, inter.broker.listener.name, listener.security.protocol.map, listeners,
# process.roles.
