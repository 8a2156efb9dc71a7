apiVersion: kafka.strimzi.io/v1
kind: KafkaNodePool
metadata: {name: nodes, namespace: billing, labels: {strimzi.io/cluster: billing}}
spec:
  replicas: 3
  roles: [controller, broker]
  storage: {type: persistent-claim, size: 20Gi}
---
apiVersion: kafka.strimzi.io/v1
kind: Kafka
metadata: {name: billing, namespace: billing}
spec:
  kafka:
    version: 4.2.0
    listeners:
      - {name: plain, port: 9092, type: internal, tls: false}
      - {name: tls, port: 9094, type: internal, tls: true}
    authorization: {type: simple}
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaUser
metadata: {name: ledger, namespace: billing, labels: {strimzi.io/cluster: billing}}
spec:
  authentication: {type: scram-sha-512}
  authorization:
    type: simple
    acls:
      - {resource: {type: topic, name: invoices}, operations: [Describe, Write]}
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaUser
metadata: {name: mailer, namespace: billing, labels: {strimzi.io/cluster: billing}}
spec:
  authentication: {type: tls}
  authorization:
    type: simple
    acls:
      - {resource: {type: topic, name: invoices}, operations: [Describe, Read]}
      - {resource: {type: group, name: mailer}, operations: [Read]}
