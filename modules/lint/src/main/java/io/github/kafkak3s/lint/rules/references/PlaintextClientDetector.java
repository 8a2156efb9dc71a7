package io.github.kafkak3s.lint.rules.references;

import io.github.kafkak3s.core.yaml.YamlScalar;
import io.github.kafkak3s.manifests.objects.Container;
import io.github.kafkak3s.manifests.objects.Workload;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Detects well-known Kafka client images that run with their default protocol, PLAINTEXT. */
final class PlaintextClientDetector {
  /** Images that are configured only by variables and arguments, unless a file is mounted. */
  private static final Set<String> CLIENT_IMAGES =
      Set.of("provectuslabs/kafka-ui", "kafbat/kafka-ui", "danielqsj/kafka-exporter");

  /** Keywords that indicate a security setting or a config file. */
  private static final List<String> SECURITY_KEYWORDS =
      List.of("security", "sasl", "ssl", "tls", "properties", "config", "java");

  private PlaintextClientDetector() {}

  /**
   * Returns whether a workload runs one of the known client images without any security settings.
   */
  static boolean isUnsecured(Workload workload) {
    if (workload.containers().size() != 1) {
      return false;
    }
    Container client = workload.containers().get(0);
    if (!CLIENT_IMAGES.contains(client.image().shortRepository())
        || !client.mounts().isEmpty()
        || !client.node().itemsAt("envFrom").isEmpty()
        || !client.node().itemsAt("command").isEmpty()) {
      return false;
    }
    return client.env().stream()
            .map(Container.EnvEntry::name)
            .noneMatch(PlaintextClientDetector::mentionsSecuritySetting)
        && client.commandWords("args").stream()
            .map(YamlScalar::text)
            .noneMatch(PlaintextClientDetector::mentionsSecuritySetting);
  }

  private static boolean mentionsSecuritySetting(String text) {
    String lower = text.toLowerCase(Locale.ROOT);
    return SECURITY_KEYWORDS.stream().anyMatch(lower::contains);
  }
}
