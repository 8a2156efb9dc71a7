apiVersion: apps/v1
kind: StatefulSet
metadata: {name: events, namespace: scram}
spec:
  serviceName: events
  selector: {matchLabels: {app: events}}
  template:
    metadata: {labels: {app: events}}
    spec:
      initContainers:
      - name: format
        image: apache/kafka:4.1.0
        command: [bash, -c]
        args:
        - >-
          /opt/kafka/bin/kafka-storage.sh format -t oh-sxaDRTcyAr6pFRbXyzA -c /config/server.properties --ignore-formatted
          --add-scram 'SCRAM-SHA-512=[name=admin,password=copied-7]' --add-scram 'SCRAM-SHA-512=[name="shop",password="copied-8"]'
        volumeMounts: [{name: data, mountPath: /data}, {name: config, mountPath: /config}]
      containers:
      - name: kafka
        image: apache/kafka:4.1.0
        command: [/opt/kafka/bin/kafka-server-start.sh, /config/server.properties]
        volumeMounts: [{name: data, mountPath: /data}, {name: config, mountPath: /config}]
      volumes: [{name: config, configMap: {name: broker}}]
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 20Gi}}}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: broker, namespace: scram}
data:
  server.properties: |
    process.roles=broker,controller
    node.id=0
    controller.quorum.voters=0@localhost:9093
    controller.listener.names=CONTROLLER
    listeners=CLIENT://:9092,CONTROLLER://:9093
    advertised.listeners=CLIENT://events-0.events:9092
    listener.security.protocol.map=CLIENT:SASL_SSL,CONTROLLER:PLAINTEXT
    inter.broker.listener.name=CLIENT
    sasl.enabled.mechanisms=SCRAM-SHA-512
    sasl.mechanism.inter.broker.protocol=SCRAM-SHA-512
    log.dirs=/data/log
