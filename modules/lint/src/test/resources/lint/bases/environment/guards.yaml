apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: events
  namespace: streaming
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/instance: events
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: kafka
      app.kubernetes.io/instance: events
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: events
  namespace: streaming
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/instance: events
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: kafka
      app.kubernetes.io/instance: events
  policyTypes:
  - Ingress
  ingress:
  - from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/name: kafka
          app.kubernetes.io/instance: events
    ports:
    - port: peers
      protocol: TCP
    - port: controller
      protocol: TCP
  - ports:
    - port: client
      protocol: TCP
