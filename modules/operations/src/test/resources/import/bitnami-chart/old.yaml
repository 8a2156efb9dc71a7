apiVersion: v1
kind: Service
metadata: {name: kafka-controller-headless, namespace: kafka, labels: {helm.sh/chart: kafka-32.4.3}}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app.kubernetes.io/instance: kafka, app.kubernetes.io/component: controller-eligible}
  ports:
    - {name: client, port: 9092, targetPort: client}
    - {name: controller, port: 9093, targetPort: controller}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: kafka-controller
  namespace: kafka
  labels: {helm.sh/chart: kafka-32.4.3, app.kubernetes.io/instance: kafka}
spec:
  serviceName: kafka-controller-headless
  podManagementPolicy: Parallel
  replicas: 3
  selector:
    matchLabels: {app.kubernetes.io/instance: kafka, app.kubernetes.io/component: controller-eligible}
  template:
    metadata:
      labels: {app.kubernetes.io/instance: kafka, app.kubernetes.io/component: controller-eligible}
    spec:
      securityContext: {fsGroup: 1001}
      containers:
        - name: kafka
          image: docker.io/bitnamilegacy/kafka:4.0.0-debian-12-r10
          securityContext: {runAsUser: 1001}
          env:
            - name: MY_POD_NAME
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            - {name: KAFKA_CFG_PROCESS_ROLES, value: "controller,broker"}
            - {name: KAFKA_CFG_LISTENERS, value: "CLIENT://:9092,CONTROLLER://:9093"}
            - {name: KAFKA_CFG_ADVERTISED_LISTENERS, value: "CLIENT://$(MY_POD_NAME).kafka-controller-headless.kafka.svc.cluster.local:9092"}
            - {name: KAFKA_CFG_LISTENER_SECURITY_PROTOCOL_MAP, value: "CLIENT:PLAINTEXT,CONTROLLER:PLAINTEXT"}
            - {name: KAFKA_CFG_INTER_BROKER_LISTENER_NAME, value: CLIENT}
            - {name: KAFKA_CFG_CONTROLLER_LISTENER_NAMES, value: CONTROLLER}
            - {name: KAFKA_CFG_LOG_RETENTION_HOURS, value: "720"}
          ports:
            - {name: client, containerPort: 9092}
            - {name: controller, containerPort: 9093}
          volumeMounts:
            - {name: data, mountPath: /bitnami/kafka}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 8Gi}}
