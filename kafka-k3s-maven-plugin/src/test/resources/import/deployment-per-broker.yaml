# yaml-language-server: $schema=kafka-k3s.schema.json
# Made of deployment-per-broker: a new cluster, with empty disks. Beside the old one it needs
# another name or namespace.
apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: kafka, namespace: streams}
spec:
  # The cluster gets a new id: Mk3OEYBSD34fcwNTJENDM2Qg is not 16 bytes in base64url (22 characters,
  # no padding) (KK2111).
  version: 3.9.0
  nodePools:
    kafka: {replicas: 3, firstNodeId: 1, storage: {size: 5Gi}}
  # Left out: EXTERNAL with expose: {type: NodePort, host: 10.0.0.11, port: 30089} (KK8001: external
  # clients without authentication)
  listeners: {INTERNAL: {port: 29092, for: clients}}
  config:
    # Kafka's default, on which clients may rely.
    auto.create.topics.enable: true
