apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: prod
resources:
  - ../base
  - budget.yaml
replicas:
  - name: broker
    count: 3
images:
  - name: apache/kafka
    newTag: 4.1.1
patches:
  - path: resources.yaml
