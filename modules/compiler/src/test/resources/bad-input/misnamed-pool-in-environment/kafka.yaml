apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: shop}
spec:
  version: 4.3.1
  nodePools:
    brokers: {replicas: 3, storage: {size: 10Gi}}
    controllers: {replicas: 3, storage: {size: 1Gi}}
environments:
  other-name: {spec: {nodePools: {kafka: {replicas: 1}}}}
  typo: {spec: {nodePools: {broker: {storage: {size: 1Gi}}}}}
  one-left: {spec: {nodePools: {brokers: {replicas: 1}, voters: {podLabels: {a: b}}}}}
  replaced: {spec: {nodePools: {brokers: null, controllers: null, kafka: {replicas: 1}}}}
  additional: {spec: {nodePools: {large: {replicas: 1, storage: {size: 1Ti}}}}}
