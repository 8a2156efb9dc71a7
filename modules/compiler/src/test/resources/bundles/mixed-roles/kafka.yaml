# Three combined nodes and two brokers more: the budget is one.
apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: kafka}
spec:
  version: 4.3.1
  nodePools:
    kafka: {replicas: 3, firstNodeId: 0, storage: {size: 10Gi}}
    more: {roles: [broker], replicas: 2, firstNodeId: 100, storage: {size: 10Gi}}
