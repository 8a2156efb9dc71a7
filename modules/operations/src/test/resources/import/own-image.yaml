# yaml-language-server: $schema=kafka-k3s.schema.json
# Made of own-image: a new cluster, with empty disks. Beside the old one it needs another name or
# namespace.
apiVersion: kafka-k3s/v1
kind: KafkaCluster
metadata: {name: kafka, namespace: data}
# Could not be evaluated, please compare: the output of seq, own-image/configmap.yaml:16:5 (KK1015).
# Could not be evaluated, please compare: all of the file /tmp/server.properties, which a script
# writes, own-image/configmap.yaml:31:5 (KK1015).
spec:
  # Instead of the image registry.internal/team/kafka-kraft:1.4.2: it is not apache/kafka or
  # confluentinc/cp-kafka. Its tag names no supported release, so 3.9.2 may differ from the old one
  # (KK0005).
  version: 3.9.2
  clusterId: bXktY2x1c3Rlci0xMjM0NQ
  nodePools:
    kafka: {replicas: 3, storage: {size: 5Gi, class: longhorn}}
  restarter: true
  config:
    # Kafka's default, on which clients may rely.
    auto.create.topics.enable: true
  # It is unknown how clients authenticated: here every client may do everything. To prevent it,
  # write tls, authentication and users.
  # The new cluster has no Service for kafka-svc:9092, kafka-svc:9093. Point clients to
  # kafka-bootstrap:9092.
# Replaced by this file: StatefulSet kafka, Service kafka-svc, ConfigMap kafka-entrypoint.
# Not carried over from StatefulSet kafka: containers[kafka].command.
# Not carried over from Service kafka-svc: type, ports[kafka-port].nodePort,
# ports[controller-port].nodePort.
# Not carried over from ConfigMap kafka-entrypoint: data.entrypoint.sh.
# Variables that are not carried over: REPLICAS, SERVICE, NAMESPACE, SHARE_DIR.
