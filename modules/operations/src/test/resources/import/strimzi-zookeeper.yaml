# yaml-language-server: $schema=kafka-k3s.schema.json
# Made of strimzi-zookeeper: a new cluster, with empty disks. Beside the old one it needs another
# name or namespace.
apiVersion: kafka-k3s/v1
kind: KafkaCluster
# The manifests name no namespace; it is named like the cluster.
metadata: {name: my-cluster}
spec:
  # Kafka 3.7.0 is not supported; this is the nearest release (KK0005).
  version: 3.9.2
  # The manifests run Kafka with ZooKeeper; here the nodes are controllers as well (KK3019).
  nodePools:
    my-cluster: {replicas: 3, storage: {size: 20Gi}}
  restarter: true
  config:
    # Kafka's default, on which clients may rely.
    auto.create.topics.enable: true
    # Left out: inter.broker.protocol.version: 3.7 (KK3010: inter.broker.protocol.version is for
    # clusters with ZooKeeper and has no effect in a KRaft cluster)
  # The new cluster has no Service for my-cluster-kafka-bootstrap:9092. Point clients to
  # my-cluster-bootstrap:9092.
# Replaced by this file: Kafka my-cluster.
# Not carried over from Kafka my-cluster: zookeeper.
