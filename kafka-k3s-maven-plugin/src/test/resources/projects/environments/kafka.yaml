apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: orders}
spec:
  version: 4.3.1
  nodePools:
    orders: {replicas: 3, storage: {size: 10Gi}}
environments:
  dev:
    metadata: {namespace: orders-dev}
    spec: {nodePools: {orders: {replicas: 1}}}
  prod:
    metadata: {namespace: orders-prod}
