# Sound and broken documents of an application that does not use Kafka. NS is a namespace field.
apiVersion: apps/v1
kind: Deployment
metadata: {name: NAME, NS}
spec:
  selector: {matchLabels: {app: NAME}}
  template:
    metadata: {labels: {app: NAME}}
    spec:
      containers:
      - name: NAME
        image: example/NAME:latest
        args: [-b, "0.0.0.0:8000"]
        env: [{name: MQTT_BROKER_URL, value: "mosquitto:1883"}, {name: DB_PASSWORD, value: s3cr3t-w0rd}]
        envFrom: [{secretRef: {name: NAME}}, {configMapRef: {name: NAME-missing}}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: NAME-db, NS}
spec:
  replicas: many
  selector: {matchLabels: {app: wrong}}
  template:
    metadata: {labels: {app: NAME-db}}
    spec:
      containers:
      - {name: db, image: "zookeeper:3.9", volumeMounts: [{name: gone, mountPath: /data}], port: 1}
---
apiVersion: v1
kind: Service
metadata: {name: NAME, NS}
spec:
  type: LoadBalancer
  selector: {app: NAME, duty: leader}
  ports: [{port: 80, nodePort: 80}, {port: 9093}]
---
{apiVersion: v1, kind: Service, metadata: {name: NAME-gate, NS}}
---
{apiVersion: v1, kind: Secret, metadata: {name: NAME, NS}, stringData: {password: changeme}}
---
{apiVersion: v1, kind: Secret, metadata: {name: NAME-broker, NS}, data: {sasl: "not base64"}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: NAME, NS}, data: {a: 1, a: 2}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: NAME, annotations: {argocd.argoproj.io/sync-options: Replace=true}, NS}
spec: {accessModes: [ReadWriteMany], storageClassName: local-path, resources: {requests: {storage: 1Gi}}}
---
{apiVersion: v1, kind: PersistentVolume, metadata: {name: NAME}, spec: {storageClassName: NAME}}
---
{apiVersion: v1, kind: Namespace, metadata: {name: NAME}}
---
{apiVersion: v1, kind: ResourceQuota, metadata: {name: all, namespace: NAME}, spec: {hard: {pods: "0"}}}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: deny, namespace: NAME}
spec: {podSelector: {}, policyTypes: [Ingress, Egress]}
---
apiVersion: policy/v1beta1
kind: PodDisruptionBudget
metadata: {name: NAME, NS}
spec: {maxUnavailable: 0, selector: {matchLabels: {app: NAME}}}
---
apiVersion: traefik.io/v1alpha1
kind: IngressRouteTCP
metadata: {name: NAME, NS}
spec: {routes: [{match: "HostSNI(`*`)", services: [{name: NAME, port: 5432}]}]}
---
apiVersion: gateway.networking.k8s.io/v1alpha2
kind: TCPRoute
metadata: {name: NAME, NS}
spec: {parentRefs: [{name: edge}], rules: [{backendRefs: [{name: NAME-gone, port: 5432}]}]}
---
{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, metadata: {name: NAME, NS}, spec: {instances: 2}}
---
{apiVersion: helm.cattle.io/v1, kind: HelmChart, metadata: {name: NAME, NS}, spec: {chart: NAME}}
---
{apiVersion: bitnami.com/v1alpha1, kind: SealedSecret, metadata: {name: NAME, NS}, spec: {encryptedData: {a: b}}}
---
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: NAME, namespace: argocd}
spec: {source: {repoURL: r, path: NAME}, syncPolicy: {automated: {prune: true}, syncOptions: [Replace=true]}}
---
{kind: Job, metadata: {name: NAME}}
---
{unclosed: [NAME
