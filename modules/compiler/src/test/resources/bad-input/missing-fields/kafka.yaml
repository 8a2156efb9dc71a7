apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {namespace: x}
spec:
  nodePools:
    kafka: {}
    other:
