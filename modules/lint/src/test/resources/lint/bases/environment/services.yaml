# Peers find each other before they are ready.
apiVersion: v1
kind: Service
metadata:
  name: events-peers
  namespace: streaming
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/instance: events
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/instance: events
  ports:
  - name: peers
    port: 9091
    targetPort: peers
    protocol: TCP
  - name: client
    port: 9092
    targetPort: client
    protocol: TCP
  - name: controller
    port: 9093
    targetPort: controller
    protocol: TCP
---
# Clients start here.
apiVersion: v1
kind: Service
metadata:
  name: events
  namespace: streaming
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/instance: events
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/instance: events
  ports:
  - name: client
    port: 9092
    targetPort: client
    protocol: TCP
