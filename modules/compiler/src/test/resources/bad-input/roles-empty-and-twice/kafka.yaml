apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: kafka}
spec:
  version: 4.3.1
  nodePools:
    kafka: {replicas: 3, roles: [broker, broker], storage: {size: 10Gi}}
    none: {replicas: 1, roles: [], firstNodeId: 5, storage: {size: 1Gi}}
