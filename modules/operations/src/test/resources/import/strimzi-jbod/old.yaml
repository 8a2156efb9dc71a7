apiVersion: kafka.strimzi.io/v1
kind: Kafka
metadata: {name: kafka, namespace: kafka}
spec:
  kafka:
    version: 4.1.0
    listeners:
      - {name: plain, port: 9092, type: internal, tls: false}
status: {kafkaVersion: 4.1.0, kafkaMetadataVersion: 4.1-IV1, clusterId: 8nTq4mJZQ1yS5G1kxwH0aA}
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaNodePool
metadata: {name: dual-role, namespace: kafka, labels: {strimzi.io/cluster: kafka}}
spec:
  replicas: 3
  roles: [controller, broker]
  storage:
    type: jbod
    volumes:
      - {id: 0, type: persistent-claim, size: 100Gi, kraftMetadata: shared}
status: {nodeIds: [3, 4, 5]}
