package io.github.kafkak3s.core.yaml;

/**
 * Input limits that protect against malicious YAML.
 *
 * @param bytes the maximum file size
 * @param depth the maximum nesting depth of maps and lists
 * @param nodes the maximum number of values per file, counting each use of an alias
 */
public record YamlLimits(int bytes, int depth, int nodes) {
  /** The limits for kafka.yaml, which is written by hand: 1 MiB, 64 levels and 200,000 values. */
  public static final YamlLimits KAFKA_YAML = new YamlLimits(1 << 20, 64, 200_000);

  /**
   * The limits for Kubernetes manifests: 16 MiB (the API server accepts 3 MiB per object), 256
   * levels and 2,000,000 values.
   */
  public static final YamlLimits MANIFESTS = new YamlLimits(16 << 20, 256, 2_000_000);
}
