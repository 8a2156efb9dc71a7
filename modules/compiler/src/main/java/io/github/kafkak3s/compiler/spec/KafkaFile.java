package io.github.kafkak3s.compiler.spec;

import io.github.kafkak3s.core.yaml.YamlMap;
import java.util.List;

/**
 * A cluster as declared in kafka.yaml, with its environment's overrides merged in.
 *
 * @param environment the environment name; empty if the file has no environments
 * @param metadata the {@code metadata} section
 * @param spec the {@code spec} section
 * @param tree the merged YAML, in which each value keeps its original source location
 * @param teamFiles the included files, whose topics and users are part of {@code spec} and
 *     {@code tree}
 * @param environmentNames all environments of kafka.yaml, in file order; empty if it has none
 */
public record KafkaFile(
    String environment,
    Metadata metadata,
    KafkaSpec spec,
    YamlMap tree,
    List<TeamFile> teamFiles,
    List<String> environmentNames) {
  /** Returns the cluster's name, which is a DNS label. */
  public String name() {
    return metadata.value(Metadata.NAME);
  }

  /** Returns the bundle directory, relative to the output directory. */
  public String directory() {
    return environment.isEmpty() ? name() : environment;
  }
}
