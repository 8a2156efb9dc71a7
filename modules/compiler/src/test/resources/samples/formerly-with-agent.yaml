# A cluster that is new with "bootstrap: false" has an unknown history.
apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: kafka, namespace: kafka}
spec:
  agent: false
  version: 4.3.1
  image: {repository: docker.io/apache/kafka, tag: 4.3.1}
  clusterId: q3mBf0RzTkSVh7nXw2LdYA
  bootstrap: false
  nodePools:
    kafka: {replicas: 3, storage: {size: 10Gi, volumes: 2}}
