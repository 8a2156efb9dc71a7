# yaml-language-server: $schema=kafka-k3s.schema.json
# Imported from strimzi-volumes. This file reuses the disks of the old cluster, so follow
# docs/taking-over-disks.md. For a new cluster, remove clusterId, bootstrap, runAsUser and logDir.
apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: store, namespace: store}
spec:
  version: 4.3.1
  clusterId: 8nTq4mJZQ1yS5G1kxwH0aA
  bootstrap: false
  nodePools:
    mixed:
      replicas: 3
      runAsUser: 1001
      # The volumes had different sizes: 1Ti, 500Gi.
      storage: {size: 500Gi, class: longhorn, volumes: 2, logDir: kafka-log<id>}
  restarter: true
  config:
    # This is Kafka's default. It is kept because clients may rely on it.
    auto.create.topics.enable: true
  # The new cluster has no Service for store-kafka-bootstrap:9092. Point clients to
  # store-bootstrap:9092.
# This file replaces these objects: Kafka store, KafkaNodePool mixed.
