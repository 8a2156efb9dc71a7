apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: kafka}
version: 4.3.1
spec:
  version: 4.3.1
  replicas: 3
  nodePools:
    kafka: {replicas: 3, size: 10Gi, storage: {size: 10Gi}}
