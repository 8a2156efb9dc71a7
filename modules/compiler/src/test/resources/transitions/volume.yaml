apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: backups, namespace: kafka}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: backups, namespace: tools}
data: {at: "03:00"}
