# yaml-language-server: $schema=kafka-k3s.schema.json
# Made of set-per-broker: a new cluster, with empty disks. Beside the old one it needs another name
# or namespace.
apiVersion: kafka-k3s/v1
kind: KafkaCluster
# The manifests name no namespace; it is named like the cluster.
metadata: {name: kafka}
spec:
  version: 3.9.2
  clusterId: J9eHEoTXSYmLaWxYRi3wNA
  image: {repository: confluentinc/cp-kafka, tag: 7.9.1}
  nodePools:
    kafka: {replicas: 3, firstNodeId: 1, storage: {size: 20Gi}}
  restarter: true
  config:
    # Kafka's default, on which clients may rely.
    auto.create.topics.enable: true
  # The new cluster has no Service for kafka1:9092, kafka2:9092, kafka3:9092. Point clients to
  # kafka-bootstrap:9092.
# Replaced by this file: StatefulSet kafka1, StatefulSet kafka2, StatefulSet kafka3, Service kafka1,
# ConfigMap kafka-env, ConfigMap kafka-common, Service kafka2, Service kafka3.
# Not carried over from StatefulSet kafka1: metadata.labels.cluster.
# Not carried over from StatefulSet kafka2: metadata.labels.cluster.
# Not carried over from StatefulSet kafka3: metadata.labels.cluster.
# Settings replaced with generated values: advertised.listeners, controller.listener.names,
# controller.quorum.voters, listener.security.protocol.map, listeners, node.id, process.roles.
