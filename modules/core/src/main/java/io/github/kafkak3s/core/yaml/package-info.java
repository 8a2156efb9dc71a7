/**
 * Reads and writes YAML with source locations. All input goes through
 * {@link io.github.kafkak3s.core.yaml.YamlReader}, so limits, duplicate keys and merge keys are
 * handled consistently. Manifests are written by {@code YamlWriter}.
 */
package io.github.kafkak3s.core.yaml;
