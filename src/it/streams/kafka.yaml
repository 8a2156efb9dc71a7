apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: shop}
spec:
  version: 4.3.1
  nodePools:
    shop: {replicas: 3, storage: {size: 10Gi}}
  tls: {secret: shop-tls}
  authentication: scram-sha-512
  users: {shouter: {}}
