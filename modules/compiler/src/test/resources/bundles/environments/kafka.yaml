apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: kafka}
spec:
  version: 4.3.1
  config: {min.insync.replicas: 2}
  nodePools:
    kafka: {replicas: 3, storage: {size: 10Gi}}
environments:
  dev:
    spec:
      nodePools: {kafka: {replicas: 1, resources: {requests: {cpu: 100m}}}}
      config: {min.insync.replicas: null}
  prod:
    metadata: {namespace: kafka-prod}
    spec: {clusterId: q3mBf0RzTkSVh7nXw2LdYA, bootstrap: false}
  same:
