/** Typed views of the Kubernetes objects in a bundle, with the source location of each value. */
package io.github.kafkak3s.manifests.objects;
