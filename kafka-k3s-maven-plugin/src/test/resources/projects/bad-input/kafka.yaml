apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: kafka}
spec:
  version: 4.3.1
  nodePools:
    kafka:
      replics: 3
      storage: {size: much}
