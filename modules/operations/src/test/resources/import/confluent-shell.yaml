# yaml-language-server: $schema=kafka-k3s.schema.json
# Made of confluent-shell: a new cluster, with empty disks. Beside the old one it needs another name
# or namespace.
apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: kafka, namespace: kafka-kraft}
spec:
  # Instead of the image docker.io/confluentinc/cp-kafka:7.6.1: its release is not supported, 3.9.2
  # is the nearest that is (KK0005).
  version: 3.9.2
  clusterId: 6PMpHYL9QkeyXRj9Nrp4KA
  nodePools:
    kafka: {replicas: 3, firstNodeId: 1, storage: {size: 10Gi}}
  restarter: true
  config:
    # Kafka's default, on which clients may rely.
    auto.create.topics.enable: true
  # The new cluster has no Service for kafka-headless:9092. Point clients to kafka-bootstrap:9092.
# Replaced by this file: Namespace kafka-kraft, StatefulSet kafka, Service kafka-headless,
# PodDisruptionBudget kafka.
# Not carried over from StatefulSet kafka: terminationGracePeriodSeconds, securityContext,
# containers[kafka].command, containers[kafka].args, containers[kafka].startupProbe,
# containers[kafka].readinessProbe, volumes[config].
# Not carried over from PodDisruptionBudget kafka: maxUnavailable.
# Variables that are not carried over: BASE_ID.
# Settings replaced with generated values: advertised.listeners, controller.listener.names,
# controller.quorum.voters, inter.broker.listener.name, listener.security.protocol.map, listeners,
# log.dirs, node.id, process.roles.
