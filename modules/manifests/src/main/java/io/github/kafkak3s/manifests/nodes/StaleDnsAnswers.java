package io.github.kafkak3s.manifests.nodes;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The settings with which unmodified Kafka keeps reaching its peers while DNS is down. Java keeps
 * an address whose refresh fails, and the resolver gives up quickly, because a refresh blocks its
 * caller.
 */
public final class StaleDnsAnswers {
  private static final String PROPERTY_PREFIX = "-Dsun.net.inetaddr.stale.ttl=";

  /** Keeps an address for a week. */
  public static final String JVM_OPTION = PROPERTY_PREFIX + Duration.ofDays(7).toSeconds();

  /** The pod's {@code dnsConfig.options}. */
  public static final Map<String, String> RESOLVER_OPTIONS =
      Map.of("timeout", "1", "attempts", "1");

  /** Older releases ignore the option. */
  private static final int FIRST_JAVA_RELEASE = 21;

  private StaleDnsAnswers() {}

  /** Returns whether a Kafka node is known to have these settings, and a Java that reads them. */
  public static boolean areUsedBy(KafkaNode node) {
    String tag = node.container().image().tag().orElse("latest");
    return node.image().oldestJavaVersion(tag) >= FIRST_JAVA_RELEASE
        && effectiveJvmOption(node).filter(JVM_OPTION::equals).isPresent()
        && RESOLVER_OPTIONS.entrySet().stream()
            .allMatch(option -> hasResolverOption(node, option.getKey(), option.getValue()));
  }

  private static Optional<String> effectiveJvmOption(KafkaNode node) {
    return JvmOptionVariables.of(node).stream()
        .flatMap(variable -> Stream.of(variable.text().raw().split("\\s+")))
        .filter(option -> option.startsWith(PROPERTY_PREFIX))
        .reduce((first, last) -> last);
  }

  private static boolean hasResolverOption(KafkaNode node, String name, String value) {
    return node
        .workload()
        .object()
        .node()
        .itemsAt("spec", "template", "spec", "dnsConfig", "options")
        .stream()
        .anyMatch(
            each -> each.textAt("name").equals(name) && each.textAt("value").equals(value));
  }
}
