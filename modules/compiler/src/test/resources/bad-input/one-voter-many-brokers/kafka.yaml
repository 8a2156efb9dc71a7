apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: kafka, namespace: kafka}
spec:
  version: 4.3.1
  nodePools:
    kafka: {firstNodeId: 0, replicas: 1, storage: {size: 10Gi}}
    more: {firstNodeId: 100, roles: [broker], replicas: 2, storage: {size: 10Gi}}
