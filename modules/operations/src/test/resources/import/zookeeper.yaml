# yaml-language-server: $schema=kafka-k3s.schema.json
# Made of zookeeper: a new cluster, with empty disks. Beside the old one it needs another name or
# namespace.
apiVersion: kafka-k3s/v1
kind: KafkaCluster
# The manifests name no namespace; it is named like the cluster.
metadata: {name: kafka}
spec:
  # Instead of the image confluentinc/cp-kafka:7.3.2: its release is not supported, 3.9.2 is the
  # nearest that is (KK0005).
  version: 3.9.2
  # The manifests run Kafka with ZooKeeper; here the nodes are controllers as well (KK3019).
  nodePools:
    kafka:
      replicas: 3
      storage: {size: 10Gi}
      resources: {requests: {memory: 2Gi}, limits: {memory: 2Gi}}
      terminationGracePeriodSeconds: 300
  restarter: true
  # The new cluster has no Service for kafka-hs:9093. Point clients to kafka-bootstrap:9093.
  listeners: {PLAINTEXT: {port: 9093, for: clients}, CONTROLLER: {port: 9097, for: controllers}}
  config:
    # Kafka's default, on which clients may rely.
    auto.create.topics.enable: true
    # Left out: zookeeper.connect: zk-cs:2181 (KK3010: zookeeper.connect is for clusters with
    # ZooKeeper and has no effect in a KRaft cluster)
# Replaced by this file: StatefulSet kafka, Service kafka-hs, PodDisruptionBudget kafka-pdb.
# Not carried over from StatefulSet kafka: containers[k8skafka].command,
# containers[k8skafka].readinessProbe.
# Not carried over from PodDisruptionBudget kafka-pdb: minAvailable.
# Not in here: Service zk-hs, Service zk-cs, PodDisruptionBudget zk-pdb, StatefulSet zk.
# Settings replaced with generated values: advertised.listeners, broker.id.
