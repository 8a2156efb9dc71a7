apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: {name: shop, namespace: shop}
spec:
  kafka:
    version: 4.1.1
    listeners:
      - {name: plain, port: 9092, type: internal, tls: false, authentication: {type: scram-sha-512}}
      - {name: tls, port: 9093, type: internal, tls: true, authentication: {type: tls}}
      - name: sso
        port: 9097
        type: internal
        tls: true
        authentication:
          type: oauth
          validIssuerUri: https://sso.example.org/realms/shop
          jwksEndpointUri: https://sso.example.org/realms/shop/protocol/openid-connect/certs
          userNameClaim: preferred_username
          clientId: kafka
          checkAudience: true
          maxSecondsWithoutReauthentication: 3600
    authorization: {type: simple}
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaNodePool
metadata: {name: dual, namespace: shop, labels: {strimzi.io/cluster: shop}}
spec: {replicas: 3, roles: [controller, broker], storage: {type: persistent-claim, size: 20Gi}}
