/**
 * Findings, rules, severities and source locations. This package does not depend on YAML, Kafka or
 * Kubernetes types, so every other package may use it.
 */
package io.github.kafkak3s.core.diagnostics;
