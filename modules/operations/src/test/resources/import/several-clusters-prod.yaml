# yaml-language-server: $schema=kafka-k3s.schema.json
# Made of several-clusters: a new cluster, with empty disks. Beside the old one it needs another
# name or namespace.
apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: kafka, namespace: prod}
spec:
  version: 4.1.0
  clusterId: lkorDA4qT6W1K_dk0LHvtg
  nodePools:
    kafka: {replicas: 3, storage: {size: 10Gi}}
  restarter: true
  config:
    # Kafka's default, on which clients may rely.
    auto.create.topics.enable: true
  # The new cluster has no Service for brokers:9092. Point clients to kafka-bootstrap:9092.
# Replaced by this file: StatefulSet kafka, Service brokers, PodDisruptionBudget kafka.
# Not carried over from StatefulSet kafka: containers[kafka].command, containers[kafka].args.
# Not carried over from PodDisruptionBudget kafka: maxUnavailable.
# Not in here: StatefulSet kafka in dev, Service kafka in dev, StatefulSet kafka in stage, Service
# brokers in stage, PodDisruptionBudget kafka in stage.
# Settings replaced with generated values: advertised.listeners, controller.listener.names,
# controller.quorum.voters, listeners, log.dirs, node.id, process.roles.
