/**
 * GitOps rules (KK90xx): problems with manifests that are applied by Argo CD, Flux or Kustomize.
 */
package io.github.kafkak3s.lint.rules.gitops;
