/**
 * The lab: a substitute for a Kubernetes cluster in tests. It emulates the kubelet and cluster DNS
 * for a bundle, and runs the exact Kafka release in child processes. It also validates manifests
 * against the Kubernetes API models and builds them with the real {@code kubectl kustomize}.
 */
package io.github.kafkak3s.lab;
