# yaml-language-server: $schema=kafka-k3s.schema.json
# Made of broker-protocol: a new cluster, with empty disks. Beside the old one it needs another name
# or namespace.
apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: broker, namespace: shop}
spec:
  version: 4.1.1
  clusterId: kq3Zb1T1QTmLxbkqVwGYcw
  nodePools:
    broker: {replicas: 3, storage: {size: 20Gi}}
  restarter: true
  # The options are incomplete: the manifests do not contain Secret broker-login (the variable
  # KAFKA_LISTENER_NAME_SASL__PLAINTEXT_PLAIN_SASL_JAAS_CONFIG). Add it (kubectl get -o yaml; with
  # Kustomize kubectl kustomize) and run init again, or write the options here.
  config:
    # Kafka's default, on which clients may rely.
    auto.create.topics.enable: true
# Replaced by this file: StatefulSet broker, Service broker.
# Not carried over from StatefulSet broker: containers[kafka].command.
# Settings replaced with generated values: advertised.listeners, controller.listener.names,
# controller.quorum.voters, listener.name.sasl_plaintext.plain.sasl.jaas.config,
# listener.security.protocol.map, listeners, log.dirs, node.id, process.roles,
# sasl.enabled.mechanisms, sasl.mechanism.inter.broker.protocol, security.inter.broker.protocol.
