# yaml-language-server: $schema=kafka-k3s.schema.json
# Made of apache-environment: a new cluster, with empty disks. Beside the old one it needs another
# name or namespace.
apiVersion: kafka-k3s/v1
kind: KafkaCluster
# The manifests name no namespace; it is named like the cluster.
metadata: {name: kafka}
spec:
  # Instead of the image apache/kafka:3.8.0: its release is not supported, 3.9.2 is the nearest that
  # is (KK0005).
  version: 3.9.2
  clusterId: oh-sxaDRTcyAr6pFRbXyzA
  nodePools:
    kafka: {replicas: 3, storage: {size: 1Gi}}
  restarter: true
  config:
    # Kafka's default, on which clients may rely.
    auto.create.topics.enable: true
  # The new cluster has no Service for kafka-svc:9092. Point clients to kafka-bootstrap:9092.
# Replaced by this file: StatefulSet kafka, Service kafka-svc.
# Not carried over from StatefulSet kafka: containers[kafka-container].command.
# Settings replaced with generated values: advertised.listeners, controller.listener.names,
# controller.quorum.voters, listener.security.protocol.map, listeners, log.dirs, node.id,
# process.roles.
