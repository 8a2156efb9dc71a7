/** Evaluates kustomizations the way {@code kubectl kustomize} does. */
package io.github.kafkak3s.manifests.kustomize;
