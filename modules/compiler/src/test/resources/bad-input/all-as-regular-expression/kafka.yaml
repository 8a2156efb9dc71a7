apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: shop}
spec:
  version: 4.3.1
  nodePools:
    shop: {replicas: 3, storage: {size: 10Gi}}
  tls: {secret: shop-tls}
  authentication: scram-sha-512
  topics: {orders.new: {}, orders.done: {}, payments-in: {}, payments-out: {}, audit: {}}
  users:
    reports: {reads: [".*"], groups: [".*"], transactions: [".*"]}
    billing: {writes: [payments.*], acls: [{operations: [describe], resource: group, name: ".*"}]}
    archive: {reads: ["payments-.*", order.*, auditing-*, order-*, elsewhere.*]}
    wrong: {acls: [{operations: [write], resource: group}]}
