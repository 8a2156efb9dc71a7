apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: shop}
spec:
  version: 4.3.1
  nodePools:
    shop:
      replicaCount: 3
      persistence: {size: 10Gi}
      heapOpts: -Xmx1g
  extraConfig: {num.partitions: 3}
  imagePullSecrets: [registry]
  topics:
    orders: {replicas: 3, retention.ms: 604800000}
profiles: {}
