apiVersion: v1
kind: ConfigMap
metadata: {name: kafka}
data:
  server.properties: |
    process.roles=broker,controller
    node.id=1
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
      containers:
      - name: kafka
        image: apache/kafka:4.1.0
        volumeMounts:
        - {name: config, mountPath: /mnt/shared/config}
      volumes:
      - name: config
        configMap: {name: kafka}
