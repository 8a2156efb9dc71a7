# The fields that the built-in transformers of Kustomize 5 change, in the format of the files listed
# under `configurations` in a kustomization. This file extends the format in two ways: a kind or a
# path segment may list alternatives separated by |, and the segment POD is short for the path to
# the pod spec. Kustomize does not change unlisted fields. For example, the Secret name in a CSI
# volume gets neither a prefix nor a hash.
namePrefix: [{path: metadata/name}]
nameSuffix: [{path: metadata/name}]

namespace:
- {kind: Namespace, version: v1, path: metadata/name}
- {kind: APIService, path: spec/service/namespace, create: true}
- {kind: CustomResourceDefinition, path: spec/conversion/webhook/clientConfig/service/namespace}

replicas:
- {kind: Deployment|ReplicaSet|ReplicationController|StatefulSet, path: spec/replicas, create: true}

images:
- {path: spec/containers|initContainers/image}
- {path: spec/template/spec/containers|initContainers/image}

commonAnnotations:
- {path: metadata/annotations, create: true}
- {kind: DaemonSet|Deployment|ReplicaSet|ReplicationController|StatefulSet, path: spec/template/metadata/annotations, create: true}
- {kind: Job, group: batch, path: spec/template/metadata/annotations, create: true}
- {kind: CronJob, group: batch, path: spec/jobTemplate/metadata/annotations, create: true}
- {kind: CronJob, group: batch, path: spec/jobTemplate/spec/template/metadata/annotations, create: true}

labels: [{path: metadata/labels, create: true}]

# Applied if includeTemplates or includeSelectors is set.
templateLabels:
- {kind: DaemonSet|Deployment|ReplicaSet|ReplicationController, path: spec/template/metadata/labels, create: true}
- {kind: StatefulSet, group: apps, path: spec/template/metadata/labels, create: true}
- {kind: Job, group: batch, path: spec/template/metadata/labels, create: true}
- {kind: CronJob, group: batch, path: spec/jobTemplate/metadata/labels, create: true}
- {kind: CronJob, group: batch, path: spec/jobTemplate/spec/template/metadata/labels, create: true}

# Applied if includeVolumeClaimTemplates or includeSelectors is set.
volumeClaimTemplateLabels:
- {kind: StatefulSet, group: apps, path: "spec/volumeClaimTemplates[]/metadata/labels", create: true}

# Applied if includeSelectors is set.
commonLabels:
- {kind: ReplicationController|Service, version: v1, path: spec/selector, create: true}
- {kind: DaemonSet|Deployment|ReplicaSet, path: spec/selector/matchLabels, create: true}
- {kind: StatefulSet, group: apps, path: spec/selector/matchLabels, create: true}
- {kind: Job, group: batch, path: spec/selector/matchLabels}
- {kind: CronJob, group: batch, path: spec/jobTemplate/spec/selector/matchLabels}
- {kind: PodDisruptionBudget, group: policy, path: spec/selector/matchLabels}
- {kind: NetworkPolicy, group: networking.k8s.io, path: spec/podSelector/matchLabels}
- {kind: NetworkPolicy, group: networking.k8s.io, path: spec/ingress|egress/from|to/podSelector/matchLabels}
- {kind: Deployment|StatefulSet, group: apps, path: POD/topologySpreadConstraints/labelSelector/matchLabels}
- {kind: Deployment|StatefulSet, group: apps, path: POD/affinity/podAffinity|podAntiAffinity/requiredDuringSchedulingIgnoredDuringExecution/labelSelector/matchLabels}
- {kind: Deployment|StatefulSet, group: apps, path: POD/affinity/podAffinity|podAntiAffinity/preferredDuringSchedulingIgnoredDuringExecution/podAffinityTerm/labelSelector/matchLabels}

varReference:
- {path: metadata/annotations|labels}
- {kind: &pods CronJob|DaemonSet|Deployment|Job|Pod|ReplicaSet|StatefulSet, path: POD/containers|initContainers/args|command}
- {kind: *pods, path: POD/containers|initContainers/env/value}
- {kind: *pods, path: POD/containers|initContainers/volumeMounts/mountPath}
- {kind: DaemonSet|Deployment|Job|Pod|ReplicaSet, path: POD/volumes/nfs/server}
- {kind: Deployment, path: spec/template/metadata/annotations}
- {kind: StatefulSet, path: spec/volumeClaimTemplates/spec/nfs/server}
- {kind: CronJob, path: spec/jobTemplate/spec/template/volumes/nfs/server}
- {kind: PersistentVolume, path: spec/nfs/server}
- {kind: Service, path: spec/ports/port|targetPort}
- {kind: Ingress, path: spec/rules/host}
- {kind: Ingress, path: spec/tls/hosts|secretName}

# Each entry lists a referenced kind and the fields that refer to it by name.
nameReference:
- kind: ConfigMap
  fieldSpecs:
  - {kind: &templates CronJob|DaemonSet|Deployment|Job|Pod|PodTemplate|ReplicaSet|StatefulSet, path: POD/volumes/configMap/name}
  - {kind: *templates, path: POD/volumes/projected/sources/configMap/name}
  - {kind: *templates, path: POD/containers|initContainers/env/valueFrom/configMapKeyRef/name}
  - {kind: *templates, path: POD/containers|initContainers/envFrom/configMapRef/name}
  - {kind: ClusterRole|Role, path: rules/resourceNames}
  - {kind: Node, path: spec/configSource/configMap}
  - {kind: Ingress, path: 'metadata/annotations/nginx.ingress.kubernetes.io\/fastcgi-params-configmap'}
- kind: Secret
  fieldSpecs:
  - {kind: *templates, path: POD/volumes/secret/secretName}
  - {kind: *templates, path: POD/volumes/projected/sources/secret/name}
  - {kind: *templates, path: POD/containers|initContainers/env/valueFrom/secretKeyRef/name}
  - {kind: *templates, path: POD/containers|initContainers/envFrom/secretRef/name}
  - {kind: *templates, path: POD/imagePullSecrets/name}
  - {kind: ClusterRole|Role, path: rules/resourceNames}
  - {kind: ServiceAccount, path: imagePullSecrets/name}
  - {kind: StorageClass, path: parameters/adminSecretName|secretName|secretRef|userSecretName}
  - {kind: PersistentVolume, path: spec/azureFile/secretName}
  - {kind: Service, group: serving.knative.dev, path: POD/containers/env/valueFrom/secretKeyRef/name}
  - {kind: Ingress, path: spec/tls/secretName}
  - {kind: Ingress, path: 'metadata/annotations/ingress.kubernetes.io\/auth-secret'}
  - {kind: Ingress, path: 'metadata/annotations/nginx.ingress.kubernetes.io\/auth-secret'}
  - {kind: Ingress, path: 'metadata/annotations/nginx.ingress.kubernetes.io\/auth-tls-secret'}
- kind: Service
  fieldSpecs:
  - {kind: StatefulSet, group: apps, path: spec/serviceName}
  - {kind: Ingress, path: spec/backend/serviceName}
  - {kind: Ingress, path: spec/defaultBackend/service/name}
  - {kind: Ingress, path: spec/rules/http/paths/backend/serviceName}
  - {kind: Ingress, path: spec/rules/http/paths/backend/service/name}
  - {kind: APIService, path: spec/service/name}
  - {kind: MutatingWebhookConfiguration|ValidatingWebhookConfiguration, path: webhooks/clientConfig/service}
- kind: ServiceAccount
  fieldSpecs:
  - {kind: &workloads CronJob|DaemonSet|Deployment|Job|Pod|ReplicationController|StatefulSet, path: POD/serviceAccountName}
  - {kind: ClusterRoleBinding|RoleBinding, path: subjects}
- kind: PersistentVolumeClaim
  fieldSpecs: [{kind: *workloads, path: POD/volumes/persistentVolumeClaim/claimName}]
- kind: PriorityClass
  fieldSpecs: [{kind: *workloads, path: POD/priorityClassName}]
- kind: PersistentVolume
  fieldSpecs:
  - {kind: PersistentVolumeClaim, path: spec/volumeName}
  - {kind: ClusterRole, path: rules/resourceNames}
- kind: StorageClass
  fieldSpecs:
  - {kind: PersistentVolume|PersistentVolumeClaim, path: spec/storageClassName}
  - {kind: StatefulSet, path: spec/volumeClaimTemplates/spec/storageClassName}
- kind: ClusterRole|Role
  fieldSpecs: [{kind: ClusterRoleBinding|RoleBinding, path: roleRef/name}]
- kind: Deployment|ReplicaSet|ReplicationController|StatefulSet
  fieldSpecs: [{kind: HorizontalPodAutoscaler, path: spec/scaleTargetRef/name}]
- kind: ValidatingAdmissionPolicy
  fieldSpecs: [{kind: ValidatingAdmissionPolicyBinding, path: spec/policyName}]
