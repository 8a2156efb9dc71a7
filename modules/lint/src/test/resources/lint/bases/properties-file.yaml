apiVersion: v1
kind: ConfigMap
metadata: {name: kafka-config, namespace: events}
data:
  server.properties: |
    process.roles=broker,controller
    controller.quorum.voters=0@kafka-0.kafka.events.svc.cluster.local:9093,1@kafka-1.kafka.events.svc.cluster.local:9093,2@kafka-2.kafka.events.svc.cluster.local:9093
    controller.listener.names=CONTROLLER
    listeners=INTERNAL://:9092,CONTROLLER://:9093
    listener.security.protocol.map=INTERNAL:PLAINTEXT,CONTROLLER:PLAINTEXT
    inter.broker.listener.name=INTERNAL
    log.dirs=/var/lib/kafka/data/logs
    default.replication.factor=3
    min.insync.replicas=2
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: kafka, namespace: events}
spec:
  serviceName: kafka
  podManagementPolicy: Parallel
  replicas: 3
  selector: {matchLabels: {app: kafka}}
  template:
    metadata: {labels: {app: kafka}}
    spec:
      containers:
      - name: kafka
        image: apache/kafka:4.1.0
        command: [sh, -c]
        args:
        - |
          /opt/kafka/bin/kafka-storage.sh format --ignore-formatted --cluster-id q3mBf0RzTkSVh7nXw2LdYA --config /config/server.properties
          exec /opt/kafka/bin/kafka-server-start.sh /config/server.properties \
            --override node.id=${HOSTNAME##*-} \
            --override advertised.listeners=INTERNAL://$HOSTNAME.kafka.events.svc.cluster.local:9092
        volumeMounts:
        - {name: config, mountPath: /config}
        - {name: data, mountPath: /var/lib/kafka/data}
      volumes:
      - {name: config, configMap: {name: kafka-config}}
  volumeClaimTemplates:
  - metadata: {name: data}
    spec:
      accessModes: [ReadWriteOnce]
      resources: {requests: {storage: 20Gi}}
