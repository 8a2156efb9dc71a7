apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: shop}
spec:
  version: 4.3.1
  nodePools:
    shop:
      replicas: 3
      storage: {size: 10Gi}
      authentication: none
    users:
      billing: {reads: [orders]}
  topics:
  orders.placed: {partitions: 3}
  config:
  num.partitions: 3
  environments:
    dev: {}
