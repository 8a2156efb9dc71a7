apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: kafka, namespace: kafka}
spec:
  version: 4.3.1
  metadataVersion: "3.9"
  networkPolicy: {clients: [{namespace: shop}]}
  nodePools:
    kafka: {replicas: 3, storage: {size: 10Gi}}
  drain: [kafka-2]
  rebalance: {throttle: 20Mi}
  topics:
    orders.placed: {partitions: 12, config: {retention.ms: 604800000}}
    orders.customers:
      partitions: 6
      replicationFactor: 2
      exemptFromGuarantees: the application rebuilds it from its database
      config: {cleanup.policy: [compact, delete], min.insync.replicas: 1}
    orders.audit: {}
    orders.legacy: {state: absent}
