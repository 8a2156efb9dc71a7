resources: [base, client.yaml]
namespace: events
nameSuffix: -eu
commonAnnotations: {owner: data}
labels:
- pairs: {team: data}
  includeTemplates: true
- pairs: {stage: test}
images:
- {name: apache/kafka, newTag: 4.1.1}
- {name: busybox, newName: registry.example.org/busybox}
- name: registry.example.org:5000/exporter
  digest: sha256:24a0c4b4a4c0eb97a1aabb8e29f18e917d05abfe1b7a7c07857230879ce7d3d3
replicas: [{name: kafka, count: 5}]
