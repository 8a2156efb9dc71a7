# The fields of a kustomization in Kustomize 5 (types.Kustomization). Names are case-insensitive.
# The types are text, number, flag, scalar and any; "*" matches every key of a map. A scalar is a
# string whose quoting is checked separately by KK1004.
kustomization:
  apiVersion: text
  kind: text
  metadata: {name: text, namespace: text, labels: &texts {"*": text}, annotations: *texts}
  resources: [text]
  bases: [text]
  components: [text]
  crds: [text]
  configurations: [text]
  generators: [text]
  transformers: [text]
  validators: [text]
  buildMetadata: [text]
  openapi: *texts
  namespace: text
  namePrefix: text
  nameSuffix: text
  commonLabels: &pairs {"*": scalar}
  commonAnnotations: *pairs
  labels:
  - pairs: *pairs
    includeSelectors: flag
    includeTemplates: flag
    includeVolumeClaimTemplates: flag
    fields: &specs [{group: text, version: text, kind: text, path: text, create: flag}]
  patchesStrategicMerge: [text]
  patches: &patches
  - &patch
    path: text
    patch: text
    options: {"*": flag}
    target: &selector
      <<: &id {group: text, version: text, kind: text, name: text, namespace: text}
      labelSelector: text
      annotationSelector: text
  patchesJson6902: *patches
  images: &images [{name: scalar, newName: scalar, newTag: scalar, tagSuffix: scalar, digest: scalar}]
  imageTags: *images
  replicas: [{name: text, count: number}]
  replacements:
  - &replacement
    path: text
    source:
      <<: *id
      fieldPath: text
      options: &options {delimiter: text, index: number, encoding: text, create: flag}
    sourceValue: text
    targets: [{select: *selector, reject: [*selector], fieldPaths: [text], options: *options}]
  vars: [{name: text, objref: {<<: *id, apiVersion: text}, fieldref: {fieldPath: text}}]
  generatorOptions: &generatorOptions
    {labels: *texts, annotations: *texts, disableNameSuffixHash: flag, immutable: flag}
  configMapGenerator:
  - &generator
    name: text
    namespace: text
    behavior: text
    literals: [text]
    files: [text]
    envs: [text]
    env: text
    options: *generatorOptions
  secretGenerator: [{<<: *generator, type: text}]
  helmGlobals: any
  helmCharts: [any]
  helmChartInflationGenerator: [any]
  sortOptions: any

# The schemas of the files listed under replacements, transformers and configurations.
replacement: *replacement
transformer:
  kind: text
  metadata: any
  labels: *texts
  annotations: *texts
  fieldSpecs: *specs
  <<: *patch
configuration:
  namePrefix: *specs
  nameSuffix: *specs
  namespace: *specs
  commonLabels: *specs
  labels: *specs
  templateLabels: *specs
  commonAnnotations: *specs
  nameReference: [{group: text, version: text, kind: text, fieldSpecs: *specs}]
  varReference: *specs
  images: *specs
  replicas: *specs
