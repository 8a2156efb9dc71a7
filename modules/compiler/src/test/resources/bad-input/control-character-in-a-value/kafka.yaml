apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: kafka}
spec:
  version: 4.3.1
  config: {num.partitions: "3\u0085\0"}
  nodePools:
    kafka: {replicas: 3, storage: {size: 10Gi}}
