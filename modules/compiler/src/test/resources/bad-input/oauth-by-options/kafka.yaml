apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: kafka}
spec:
  version: 4.3.1
  nodePools: {kafka: {replicas: 3, storage: {size: 10Gi}}}
  tls: {secret: kafka-tls}
  authentication: scram-sha-512
  config:
    sasl.enabled.mechanisms: SCRAM-SHA-512,OAUTHBEARER
    listener.name.client.oauthbearer.sasl.server.callback.handler.class: org.apache.kafka.common.security.oauthbearer.OAuthBearerValidatorCallbackHandler
    sasl.oauthbearer.jwks.endpoint.url: https://sso.example.org/keys
    sasl.oauthbearer.clock.skew.seconds: 10
    listener.name.client.sasl.enabled.mechanisms: PLAIN,SCRAM-SHA-512
    sasl.mechanism.inter.broker.protocol: GSSAPI
    sasl.kerberos.service.name: kafka
