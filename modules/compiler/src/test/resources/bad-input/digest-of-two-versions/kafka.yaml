apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: kafka}
spec:
  version: 4.3.1
  image: {digest: sha256:1f0c6a35d7b24e98a1b3c5d7e9f00112233445566778899aabbccddeeff00112}
  nodePools:
    kafka: {replicas: 3, storage: {size: 10Gi}}
environments:
  prod: {}
  test: {spec: {version: 4.4.0}}
