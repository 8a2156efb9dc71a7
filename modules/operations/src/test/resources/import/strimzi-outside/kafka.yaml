# External listeners in all forms without an address that can be kept; inside nobody authenticated.
apiVersion: kafka.strimzi.io/v1
kind: KafkaNodePool
metadata: {name: mixed, namespace: shop, labels: {strimzi.io/cluster: shop}}
spec:
  replicas: 3
  roles: [controller, broker]
  storage: {type: persistent-claim, size: 20Gi}
---
apiVersion: kafka.strimzi.io/v1
kind: Kafka
metadata: {name: shop, namespace: shop}
spec:
  kafka:
    version: 4.3.1
    authorization: {type: simple}
    listeners:
      - {name: plain, port: 9092, type: internal, tls: false}
      - {name: nodes, port: 9094, type: nodeport, tls: true, authentication: {type: tls}}
      - {name: cloud, port: 9095, type: loadbalancer, tls: false, authentication: {type: scram-sha-512}}
      - {name: web, port: 9096, type: ingress, tls: true, authentication: {type: scram-sha-512}}
      - {name: routes, port: 9097, type: route, tls: true, authentication: {type: oauth, validIssuerUri: "https://sso.example.org/realms/shop", checkAudience: true, clientId: kafka, jwksEndpointUri: "https://sso.example.org/realms/shop/protocol/openid-connect/certs"}}
      - {name: open, port: 9098, type: nodeport, tls: false}
  entityOperator: {topicOperator: {}, userOperator: {}}
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaUser
metadata: {name: till, namespace: shop, labels: {strimzi.io/cluster: shop}}
spec:
  authentication: {type: scram-sha-512}
  authorization:
    type: simple
    acls: [{resource: {type: topic, name: receipts}, operations: [Write, Describe]}]
