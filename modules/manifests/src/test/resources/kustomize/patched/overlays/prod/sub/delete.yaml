apiVersion: v1
kind: ConfigMap
metadata: {name: old}
$patch: delete
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata: {name: kafka}
spec: {podMetricsEndpoints: [{port: other}]}
