apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: bus, namespace: bus}
spec:
  version: 4.3.1
  nodePools:
    bus: {replicas: 3, storage: {size: 20Gi}}
