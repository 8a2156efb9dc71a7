apiVersion: v1
kind: Service
metadata:
  name: broker
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app: broker
  ports:
    - name: client
      port: 9092
    - name: controller
      port: 9093
