apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: kafka, namespace: kafka}
spec:
  version: 4.3.1
  nodePools: {kafka: {replicas: 3, storage: {size: 10Gi}}}
  config:
    num.partitions: 3
    inter.broker.protocol.version: "3.9"   # from the old cluster
    zookeeper.connect: zk:2181
