# yaml-language-server: $schema=kafka-k3s.schema.json
# Made of list: a new cluster, with empty disks. Beside the old one it needs another name or
# namespace.
apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: kafka, namespace: iot}
spec:
  version: 3.9.1
  clusterId: JPmPiYmAS2GhYVTVIX6mTw
  nodePools:
    kafka: {replicas: 1, storage: {size: 4Gi}}
  config:
    # Kafka's default, on which clients may rely.
    auto.create.topics.enable: true
  topics: {measurements: {partitions: 6}}
# Replaced by this file: StatefulSet kafka, Service kafka.
# Not in here: Job topics.
# Settings replaced with generated values: advertised.listeners, controller.listener.names,
# controller.quorum.voters, listeners, log.dirs, node.id, process.roles.
