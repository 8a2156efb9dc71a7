apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata:
  name: orders
  namespace: orders
spec:
  version: 4.3.1
  nodePools:
    orders: {replicas: 3, storage: {size: 10Gi}}
  tls: {secret: orders-tls}
  authentication: scram-sha-512
  topics:
    orders.placed: {partitions: 12, config: {retention.ms: 604800000}}
    orders.audit: {}
  users:
    shop: {namespace: shop, writes: [orders.placed], transactions: [shop-*], quotas: {producer_byte_rate: 10485760}}
    billing: {reads: [orders.*]}
    monitor: {acls: [{operations: [describe], resource: topic}, {operations: [describe], resource: group}]}
    Audit_Reader@example.org:
      reads: [orders.*]
      groups: [audit]
      acls:
        - {type: deny, operations: [read], resource: topic, name: orders.audit}
        - {operations: [describe-configs], resource: topic, name: orders.placed, host: 192.0.2.7}
    totals: {streams: totals-app, reads: [orders.placed]}
    etl: {connect: etl}
    ops: {superUser: true}
    reports: {state: absent}
  metrics: {}
