# yaml-language-server: $schema=kafka-k3s.schema.json
# Made of several-clusters: a new cluster, with empty disks. Beside the old one it needs another
# name or namespace.
apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: kafka, namespace: dev}
spec:
  version: 4.1.0
  clusterId: JtqIxbw8Rb-wSp20pvBqwA
  nodePools:
    kafka:
      replicas: 1
      firstNodeId: 1
      # The records were not on a PersistentVolume (KK6008): copy the topics before you stop the old
      # cluster.
      storage: {size: 10Gi}
  config:
    # Kafka's default, on which clients may rely.
    auto.create.topics.enable: true
# Replaced by this file: StatefulSet kafka, Service kafka.
# Not in here: StatefulSet kafka in prod, Service brokers in prod, PodDisruptionBudget kafka in
# prod, StatefulSet kafka in stage, Service brokers in stage, PodDisruptionBudget kafka in stage.
# Settings replaced with generated values: advertised.listeners, controller.listener.names,
# controller.quorum.voters, listeners, node.id, process.roles.
