apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: events
  namespace: streaming
spec:
  serviceName: events-peers
  replicas: 3
  podManagementPolicy: Parallel
  minReadySeconds: 30
  selector:
    matchLabels:
      app.kubernetes.io/instance: events
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: events
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 120
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        fsGroup: 1000
      initContainers:
      - name: format
        image: apache/kafka:4.3.1
        command:
        - sh
        - -c
        - |
          exec /opt/kafka/bin/kafka-storage.sh format --ignore-formatted \
            --cluster-id q3mBf0RzTkSVh7nXw2LdYA \
            --config "/etc/kafka-config/$POD_NAME.properties" \
            --add-scram "SCRAM-SHA-512=[name=admin,password=$ADMIN_PASSWORD]" \
            --add-scram "SCRAM-SHA-512=[name=orders,password=$ORDERS_PASSWORD]"
        env:
        - name: POD_NAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: ADMIN_PASSWORD
          valueFrom:
            secretKeyRef:
              name: events-users
              key: admin
        - name: ORDERS_PASSWORD
          valueFrom:
            secretKeyRef:
              name: events-users
              key: orders
        volumeMounts:
        - name: data
          mountPath: /var/lib/kafka/data
        - name: config
          mountPath: /etc/kafka-config
          readOnly: true
        - name: tls
          mountPath: /etc/kafka-tls
          readOnly: true
      containers:
      - name: kafka
        image: apache/kafka:4.3.1
        command:
        - /opt/kafka/bin/kafka-server-start.sh
        args:
        - /etc/kafka-config/$(POD_NAME).properties
        env:
        - name: POD_NAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: KAFKA_HEAP_OPTS
          value: -Xms1g -Xmx1g
        ports:
        - name: broker
          containerPort: 9091
        - name: client
          containerPort: 9092
        - name: controller
          containerPort: 9093
        resources:
          requests:
            cpu: 500m
            memory: 2Gi
          limits:
            memory: 2Gi
        startupProbe:
          tcpSocket:
            port: client
          periodSeconds: 10
          failureThreshold: 90
        readinessProbe:
          tcpSocket:
            port: client
          periodSeconds: 5
        volumeMounts:
        - name: data
          mountPath: /var/lib/kafka/data
        - name: config
          mountPath: /etc/kafka-config
          readOnly: true
        - name: tls
          mountPath: /etc/kafka-tls
          readOnly: true
      volumes:
      - name: config
        configMap:
          name: events-config
      - name: tls
        secret:
          secretName: events-tls
  volumeClaimTemplates:
  - metadata:
      name: data
    spec:
      accessModes:
      - ReadWriteOnce
      resources:
        requests:
          storage: 20Gi
