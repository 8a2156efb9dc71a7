apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: kafka, namespace: kafka}
spec:
  version: 4.3.1
  bootstrap: false
  validatingAdmissionPolicy: true
  networkPolicy: {clients: [{namespace: shop}]}
  drain: [kafka-spare-0]
  topics:
    orders: {partitions: 6}
  nodePools:
    controllers: {roles: [controller], replicas: 3, firstNodeId: 0, storage: {size: 2Gi}}
    brokers: {roles: [broker], replicas: 3, firstNodeId: 100, storage: {size: 20Gi}}
    spare: {roles: [broker], replicas: 1, firstNodeId: 200, spread: preferred, storage: {size: 20Gi}}
