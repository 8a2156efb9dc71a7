apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: {name: bus, namespace: bus, annotations: {strimzi.io/kraft: enabled, strimzi.io/node-pools: enabled}}
spec:
  kafka:
    version: 4.0.0
    listeners:
    - {name: tls, port: 9093, type: internal, tls: true, authentication: {type: tls}}
    authorization: {type: simple, superUsers: [CN=ops, "CN=root,O=Shop"]}
    config: {auto.create.topics.enable: false, default.replication.factor: 3, min.insync.replicas: 2}
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaNodePool
metadata: {name: dual, namespace: bus, labels: {strimzi.io/cluster: bus}}
spec: {replicas: 3, roles: [controller, broker], storage: {type: persistent-claim, size: 20Gi}}
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaUser
metadata: {name: ops, namespace: bus, labels: {strimzi.io/cluster: bus}}
spec: {authentication: {type: tls}}
