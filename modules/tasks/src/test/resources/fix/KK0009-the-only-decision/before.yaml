apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: kafka, namespace: kafka}
spec:
  version: 4.3.1
  lint:
    rules:
      KK1001: {severity: "off", reason: never seen}
  nodePools: {kafka: {replicas: 3, storage: {size: 10Gi}}}
