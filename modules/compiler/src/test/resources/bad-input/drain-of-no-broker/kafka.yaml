apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: kafka}
spec:
  version: 4.3.1
  nodePools:
    controllers: {roles: [controller], replicas: 3, firstNodeId: 0, storage: {size: 2Gi}}
    brokers: {roles: [broker], replicas: 4, firstNodeId: 100, storage: {size: 10Gi}}
  drain: [kafka-broker-3, kafka-controllers-0]
