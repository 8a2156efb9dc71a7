apiVersion: apps/v1
kind: StatefulSet
metadata: {name: events, namespace: shop}
spec:
  serviceName: events
  selector: {matchLabels: {app: events}}
  template:
    metadata: {labels: {app: events}}
    spec:
      containers:
      - name: kafka
        image: apache/kafka:4.1.0
        envFrom:
        - configMapRef: {name: events-options}
        env:
        - name: KAFKA_LOG_RETENTION_HOURS
          valueFrom: {configMapKeyRef: {name: retention, key: hours}}
        - name: KAFKA_MESSAGE_MAX_BYTES
          valueFrom: {secretKeyRef: {name: sizes, key: max}}
        - name: KAFKA_LISTENER_NAME_CLIENT_PLAIN_SASL_JAAS_CONFIG
          valueFrom: {secretKeyRef: {name: users, key: jaas}}
        - name: KAFKA_SSL_KEYSTORE_PASSWORD
          valueFrom: {secretKeyRef: {name: passwords, key: keystore}}
        - name: KAFKA_NUM_IO_THREADS
          valueFrom: {secretKeyRef: {name: here, key: threads}}
        - name: KAFKA_BACKGROUND_THREADS
          valueFrom: {resourceFieldRef: {resource: limits.cpu}}
        - {name: KAFKA_SSL_KEYSTORE_LOCATION, value: /keys/keystore.jks}
        - {name: KAFKA_SSL_ENABLED_PROTOCOLS, value: TLSv1.3}
        - {name: KAFKA_NUM_PARTITIONS, value: "6"}
        - {name: KAFKA_GC_LOG_OPTS, value: "-Xlog:gc"}
        - {name: TZ, value: Europe/Berlin}
        volumeMounts:
        - {name: data, mountPath: /var/lib/kafka/data}
        - {name: config, mountPath: /mnt/shared/config}
        - {name: keys, mountPath: /keys}
        - {name: events-claim0, mountPath: /etc/events}
      - name: exporter
        image: danielqsj/kafka-exporter:v1.9.0
        envFrom: [{configMapRef: {name: exporter-options}}]
      volumes:
      - {name: config, configMap: {name: broker-properties}}
      - {name: keys, secret: {secretName: keys}}
      - {name: events-claim0, persistentVolumeClaim: {claimName: events-claim0}}
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 20Gi}}}
---
apiVersion: v1
kind: Secret
metadata: {name: here, namespace: shop}
stringData: {threads: "12"}
