apiVersion: v1
kind: Namespace
metadata: {name: kafka}
---
apiVersion: v1
kind: List
items:
- apiVersion: v1
  kind: ConfigMap
  metadata: {name: env}
  data: {KAFKA_NUM_PARTITIONS: "3"}
- apiVersion: v1
  kind: Secret
  metadata: {name: registry}
- apiVersion: v1
  kind: ServiceAccount
  metadata: {name: kafka}
---
apiVersion: v1
kind: Service
metadata: {name: kafka}
spec:
  clusterIP: None
  ports: [{name: client, port: 9092}]
  selector: {app: kafka}
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: disks}
provisioner: rancher.io/local-path
---
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata: {name: data}
value: 1000
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: kafka}
spec:
  podSelector: {matchLabels: {app: kafka}}
  ingress: [{from: [{podSelector: {matchLabels: {app: client}}}, {namespaceSelector: {}}]}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: kafka}
spec:
  maxUnavailable: 1
  selector: {matchLabels: {app: kafka}}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: kafka}
spec:
  maxReplicas: 3
  scaleTargetRef: {apiVersion: apps/v1, kind: StatefulSet, name: kafka}
