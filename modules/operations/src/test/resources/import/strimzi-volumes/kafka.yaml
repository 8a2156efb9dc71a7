# Volumes that were added later are smaller; a claim of more than their size would stay Pending.
apiVersion: kafka.strimzi.io/v1
kind: Kafka
metadata: {name: store, namespace: store}
spec:
  kafka:
    version: 4.3.1
    listeners: [{name: plain, port: 9092, type: internal, tls: false}]
status: {clusterId: 8nTq4mJZQ1yS5G1kxwH0aA}
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaNodePool
metadata: {name: mixed, namespace: store, labels: {strimzi.io/cluster: store}}
spec:
  replicas: 3
  roles: [controller, broker]
  storage:
    type: jbod
    volumes:
      - {id: 0, type: persistent-claim, size: 1Ti, class: longhorn, kraftMetadata: shared}
      - {id: 1, type: persistent-claim, size: 500Gi, class: longhorn}
