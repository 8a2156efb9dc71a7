apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: kafka}
spec:
  version: 4.3.1
  nodePools:
    kafka: {replicas: 3, storage: {size: 10Gi}}
  tls: {secret: kafka-tls}
  authentication: scram-sha-512
  topics: {orders.placed: {}, orders.audit: {}}
  users:
    shop: {writes: [order.*]}
    streams: {reads: [orders.*, enrich-*], writes: ["*", enrich-*]}
    billing: {reads: [orders.place]}
    monitor:
      acls:
        - {operations: [describe, write], resource: group}
        - {operations: [describe], resource: topic, name: order.audit}
    flink:
      acls:
        - {operations: [two-phase-commit], resource: topic, name: orders.*}
        - {operations: [two-phase-commit, read], resource: transactional-id, name: flink-*}
    totals: {reads: [orders.placed, totals-app-*], writes: [totals-app-*], groups: [totals-app]}
    sums: {reads: [sums-*], writes: [sums-*], acls: [{operations: [create], resource: topic, name: sums-*}]}
    debezium: {connect: debezium, writes: [cdc.*, orders.*]}
    mirror: {connect: mirror, writes: [eu.*], acls: [{operations: [create], resource: topic, name: eu.*}]}
