apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: orders}
spec:
  version: 4.3.1
  metadataVersion: "3.9"
  nodePools:
    orders: {replicas: 3, storage: {size: 10Gi}}
  tls: {secret: orders-tls}
  authentication: scram-sha-512
  networkPolicy: {clients: [{namespace: shop}]}
  topics:
    orders.placed: {partitions: 12, config: {retention.ms: 604800000}}
    orders.customers:
      partitions: 6
      replicationFactor: 2
      config: {cleanup.policy: [compact, delete], min.insync.replicas: 1}
    orders.audit: {}
    orders.legacy: {state: absent}
  users:
    shop: {writes: [orders.placed], transactions: [shop-*], quotas: {producer_byte_rate: 10485760}}
    billing: {reads: [orders.*]}
    monitor: {acls: [{operations: [describe], resource: topic}, {operations: [describe], resource: group}]}
    ops: {superUser: true}
    reports: {state: absent}
  metrics: {podMonitor: true, alerts: true, dashboard: true}
