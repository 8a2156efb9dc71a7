# yaml-language-server: $schema=kafka-k3s.schema.json
# Made of strimzi-incomplete: a new cluster, with empty disks. Beside the old one it needs another
# name or namespace.
apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: bus, namespace: bus}
spec:
  version: 4.1.2
  # The manifests have no KafkaNodePool of this cluster: correct the replicas and the storage.
  nodePools:
    bus: {replicas: 1, storage: {size: 5Gi}}
  # The new cluster has no Service for bus-kafka-bootstrap:9092. Point clients to
  # bus-bootstrap:9092.
# Replaced by this file: Kafka bus.
