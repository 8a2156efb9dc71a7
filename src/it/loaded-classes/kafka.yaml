apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: orders, namespace: orders}
spec:
  version: 4.3.1
  nodePools:
    orders: {replicas: 3, storage: {size: 10Gi}}
  tls: {secret: orders-tls}
  authentication: mutual-tls
  users: {shop: {}}
