kind: Component
apiVersion: kustomize.config.k8s.io/v1alpha1
patches: [{path: memory.yaml}]
