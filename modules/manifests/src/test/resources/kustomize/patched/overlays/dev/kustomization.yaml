resources: [../../base]
components: [../../patches]
namePrefix: dev-
patches:
- target: {kind: StatefulSet|Service, name: k.*}
  patch: |-
    - {op: add, path: /metadata/labels, value: {stage: dev}}
- target: {kind: Service}
  patch: |
    - op: replace
      path: /spec/ports/0/port
      value: 9192
    - {op: add, path: /spec/ports/-, value: {name: last, port: 3}}
    - {op: add, path: /spec/ports/0, value: {name: first, port: 4}}
    - {op: remove, path: /spec/selector/app}
    - {op: add, path: /metadata/annotations, value: {example.org~1a: b}}
- target: {labelSelector: "app=none"}
  patch: '[{"op": "remove", "path": "/spec"}]'
