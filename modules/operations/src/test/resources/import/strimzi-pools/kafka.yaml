apiVersion: kafka.strimzi.io/v1
kind: KafkaNodePool
metadata:
  name: controller
  namespace: events
  labels: {strimzi.io/cluster: orders}
spec:
  replicas: 3
  roles: [controller]
  storage:
    type: jbod
    volumes:
      - {id: 0, type: persistent-claim, size: 5Gi, kraftMetadata: shared}
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaNodePool
metadata:
  name: broker
  namespace: events
  labels: {strimzi.io/cluster: orders}
  annotations: {strimzi.io/next-node-ids: "[10-19]"}
spec:
  replicas: 3
  roles: [broker]
  storage:
    type: jbod
    volumes:
      - {id: 0, type: persistent-claim, size: 50Gi, class: longhorn, kraftMetadata: shared}
      - {id: 1, type: persistent-claim, size: 50Gi, class: longhorn}
  resources:
    requests: {cpu: "1", memory: 4Gi}
    limits: {memory: 4Gi}
  jvmOptions: {-Xms: 1g, -Xmx: 1g}
  template:
    pod:
      priorityClassName: data
      tolerations:
        - {key: dedicated, operator: Equal, value: kafka, effect: NoSchedule}
---
apiVersion: kafka.strimzi.io/v1
kind: Kafka
metadata:
  name: orders
  namespace: events
spec:
  kafka:
    version: 4.2.0
    listeners:
      - name: tls
        port: 9093
        type: internal
        tls: true
        authentication: {type: scram-sha-512}
      - name: external
        port: 9094
        type: nodeport
        tls: true
        authentication: {type: scram-sha-512}
    authorization:
      type: simple
      superUsers: [admin]
    config:
      offsets.topic.replication.factor: 3
      transaction.state.log.replication.factor: 3
      transaction.state.log.min.isr: 2
      default.replication.factor: 3
      min.insync.replicas: 2
      auto.create.topics.enable: false
      num.partitions: 6
      unclean.leader.election.enable: true
      log.retention.hour: 72
      message.max.bytes: 10MB
      audit.target: "host=audit.lan user=a password=copied-7"
  entityOperator:
    topicOperator: {}
    userOperator: {}
  kafkaExporter:
    topicRegex: ".*"
status:
  clusterId: 8nTq4mJZQ1yS5G1kxwH0aA
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  name: orders-placed
  namespace: events
  labels: {strimzi.io/cluster: orders}
spec:
  topicName: orders.placed
  partitions: 12
  replicas: 3
  config:
    cleanup.policy: compact
    min.insync.replicas: 3
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaUser
metadata:
  name: shop
  namespace: events
  labels: {strimzi.io/cluster: orders}
spec:
  authentication: {type: scram-sha-512}
  authorization:
    type: simple
    acls:
      - resource: {type: topic, name: orders., patternType: prefix}
        operations: [Describe, Write]
