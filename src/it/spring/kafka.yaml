apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: shop}
spec:
  version: 4.3.1
  agent: false
  nodePools:
    shop: {replicas: 3, storage: {size: 10Gi}}
  provisioner: {undeclaredUsers: revoke}
  tls: {secret: shop-tls}
  authentication: scram-sha-512
include:
  - path: orders/kafka-team.yaml
    prefixes: [orders., orders-]
  - path: billing/kafka-team.yaml
    prefixes: [billing., billing-]
    allow: {reads: [orders.placed], topics: [orders.placed-*]}
