apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: {name: bus, namespace: bus}
spec:
  kafka:
    listeners:
      - {name: plain, port: 9092, type: internal, tls: false}
      - {name: tls, port: 9093, type: internal, tls: true, authentication: {type: scram-sha-512}}
      - name: external
        port: 9094
        type: nodeport
        tls: true
        authentication: {type: scram-sha-512}
        configuration:
          bootstrap: {nodePort: 30010}
          brokers:
            - {broker: 4, nodePort: 30015, advertisedHost: 192.168.49.2}
            - {broker: 5, nodePort: 30016, advertisedHost: 192.168.49.2}
            - {broker: 6, nodePort: 30017, advertisedHost: 192.168.49.2}
      - name: web
        port: 9095
        type: ingress
        tls: true
        authentication: {type: oauth}
        configuration:
          class: nginx
          bootstrap: {host: kafka.shop.lan}
          brokers:
            - {broker: 4, host: four.shop.lan}
            - {broker: 6, host: six.shop.lan}
    authorization: {type: simple}
    config: {auto.create.topics.enable: false}
    rack: {topologyKey: topology.kubernetes.io/zone}
status: {kafkaVersion: 4.0.0, kafkaMetadataVersion: 3.9-IV0, clusterId: 8nTq4mJZQ1yS5G1kxwH0aA}
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaNodePool
metadata: {name: dual, namespace: bus, labels: {strimzi.io/cluster: bus}}
spec: {replicas: 3, roles: [controller, broker], storage: {type: persistent-claim, size: 20Gi, deleteClaim: true}, template: {pod: {tolerations: }}}
status: {nodeIds: [4, 5, 6]}
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaTopic
metadata: {name: hr-salaries, namespace: bus, labels: {strimzi.io/cluster: bus}}
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaTopic
metadata: {name: audit-log, namespace: bus, labels: {strimzi.io/cluster: bus}}
spec: {topicName: Audit_Log, config: {message.format.version: "3.0"}}
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaUser
metadata: {name: analyst, namespace: bus, labels: {strimzi.io/cluster: bus}}
spec:
  authentication: {type: scram-sha-512}
  authorization:
    type: simple
    acls:
      - {resource: {type: topic, name: "*"}, operations: [Read]}
      - {type: deny, resource: {type: topic, name: hr-salaries}, operations: [Read]}
      - {resource: {type: group, name: analyst}, operations: [Read], host: 10.20.0.7}
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaUser
metadata: {name: meter, namespace: bus, labels: {strimzi.io/cluster: bus}}
spec:
  authentication: {type: scram-sha-512}
  authorization:
    type: simple
    acls:
      - {resource: {type: topic, name: events}, operation: Write}
      - {resource: {type: topic, name: events}, operation: Read}
      - {resource: {type: group, name: meter}, operation: Read}
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaUser
metadata: {name: gateway, namespace: bus, labels: {strimzi.io/cluster: bus}}
spec:
  authentication: {type: tls}
  authorization:
    type: simple
    acls:
      - {resource: {type: topic, name: events}, operations: [Write]}
