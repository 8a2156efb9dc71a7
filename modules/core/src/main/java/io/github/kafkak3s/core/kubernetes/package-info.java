/**
 * Facts about Kubernetes: API kinds and versions, field validation, and the syntax of names and
 * quantities.
 */
package io.github.kafkak3s.core.kubernetes;
