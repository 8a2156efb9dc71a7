apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: kafka, namespace: kafka}
spec:
  version: 4.3.1
  clusterId: u8Zc4kqNQ0mJb1T5yPwHdg
  nodePools:
    kafka: {replicas: 3, storage: {size: 10Gi}}
