# yaml-language-server: $schema=kafka-k3s.schema.json
# Made of tokens: a new cluster, with empty disks. Beside the old one it needs another name or
# namespace.
apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: kafka, namespace: events}
spec:
  version: 4.1.0
  clusterId: q3mBf0RzTkSVh7nXw2LdYA
  oauth: {issuer: https://sso.example.org/realms/shop, audience: kafka, usernameClaim: sub}
  nodePools:
    kafka: {replicas: 3, storage: {size: 20Gi}}
  restarter: true
  listeners: {SSO: {port: 9094, for: clients}, REPLICATION: {port: 9097, for: brokers}}
  # Keys are not copied: mvn kafka-k3s:secrets makes this Secret.
  tls: {secret: kafka-tls}
  # Passwords are not copied. Clients have the permissions under users.
  authentication: oauth
  # The old cluster may have more ACLs. List them with kafka-acls.sh --list, and write them here.
  users: {ops: {superUser: true}}
  config:
    # Kafka's default, on which clients may rely.
    auto.create.topics.enable: true
    sasl.oauthbearer.clock.skew.seconds: 10
# Replaced by this file: StatefulSet kafka, ConfigMap kafka-config.
# Not carried over from StatefulSet kafka: containers[kafka].command, containers[kafka].args,
# volumes[tls].
# Variables that are not carried over: KAFKA_OPTS.
# Settings replaced with generated values: advertised.listeners, authorizer.class.name,
# controller.listener.names, controller.quorum.voters, inter.broker.listener.name,
# listener.name.sso.oauthbearer.sasl.jaas.config,
# listener.name.sso.oauthbearer.sasl.server.callback.handler.class,
# listener.name.sso.sasl.enabled.mechanisms, listener.name.sso.ssl.keystore.location,
# listener.name.sso.ssl.keystore.type, listener.security.protocol.map, listeners, log.dirs, node.id,
# process.roles, sasl.oauthbearer.expected.audience, sasl.oauthbearer.jwks.endpoint.url,
# super.users.
