bases: [../../base]
patchesStrategicMerge:
- sub/delete.yaml
- |-
  apiVersion: apps/v1
  kind: StatefulSet
  metadata: {name: kafka}
  spec:
    replicas: 3
    volumeClaimTemplates:
    - metadata: {name: other}
    template: {spec: {tolerations: null, volumes: [{$patch: replace}, {name: x, emptyDir: {}}]}}
patchesJson6902:
- target: {group: apps, version: v1, kind: StatefulSet, name: kafka}
  path: sub/image.json
