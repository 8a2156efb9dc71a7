/**
 * Compiles kafka.yaml to bundles in memory: parses the file, resolves and renders each environment,
 * and adds the extra manifests.
 */
package io.github.kafkak3s.compiler;
