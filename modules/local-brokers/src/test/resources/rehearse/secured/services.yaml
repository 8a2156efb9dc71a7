apiVersion: v1
kind: Service
metadata:
  name: events-peers
  namespace: streaming
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/instance: events
  ports:
  - name: broker
    port: 9091
  - name: client
    port: 9092
  - name: controller
    port: 9093
---
apiVersion: v1
kind: Service
metadata:
  name: events-bootstrap
  namespace: streaming
spec:
  selector:
    app.kubernetes.io/instance: events
  ports:
  - name: client
    port: 9092
