apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: kafka, namespace: kafka}
spec:
  version: 4.3.1
  config:
    zookeeper.connect: zk:2181
  nodePools: {kafka: {replicas: 3, storage: {size: 10Gi}}}
