apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: dev
nameSuffix: -dev
resources:
  - ../base
configMapGenerator:
  - name: kafka-env
    behavior: merge
    literals:
      - KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR=1
