apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: kafka}
spec:
  version: 4.3.1
  validatingAdmissionPolicy: true
  nodePools:
    kafka: {replicas: 3, firstNodeId: 0, storage: {size: 10Gi}}
    more: {roles: [broker], replicas: 1, firstNodeId: 10, storage: {size: 10Gi}}
