apiVersion: v1
kind: Service
metadata:
  name: kafka-svc
  namespace: data
spec:
  type: NodePort
  ports:
    - name: kafka-port
      port: 9092
      nodePort: 30092
    - name: controller-port
      port: 9093
      nodePort: 30093
  selector:
    app: kafka
