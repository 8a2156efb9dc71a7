apiVersion: v1
kind: Service
metadata: {name: kafka}
spec:
  ports: [{name: client, port: 9092}, {name: controller, port: 9093}]
  selector: {app: kafka}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: old}
data: {a: "1", b: "2"}
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata: {name: kafka}
spec:
  podMetricsEndpoints: [{port: metrics, interval: 30s}]
  selector: {matchLabels: {app: kafka}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: kafka}
spec:
  serviceName: kafka
  selector: {matchLabels: {app: kafka}}
  template:
    metadata: {labels: {app: kafka}}
    spec:
      tolerations: [{key: a}]
      containers:
      - name: kafka
        image: apache/kafka:3.9.1
        args: [one, two]
        ports: [{containerPort: 9092, name: client}]
        env: [{name: A, value: "1"}, {name: B, value: "2"}, {name: C, value: "3"}]
        envFrom: [{configMapRef: {name: old}}]
        volumeMounts: [{name: data, mountPath: /data}]
      volumes: [{name: tmp, emptyDir: {}}]
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {resources: {requests: {storage: 1Gi}}}
