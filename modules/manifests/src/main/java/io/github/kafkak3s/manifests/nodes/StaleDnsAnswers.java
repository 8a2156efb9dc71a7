package io.github.kafkak3s.manifests.nodes;

import io.github.kafkak3s.core.kafka.KafkaImage;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The settings with which unmodified Kafka keeps reaching its peers while DNS is down. Java keeps
 * an address whose refresh fails, and the resolver gives up quickly, because a refresh blocks its
 * caller.
 *
 * <p>Java counts the life of an answer from the last lookup, and Kafka looks up a name only when it
 * connects. An answer must therefore last as long as a connection can.
 */
public final class StaleDnsAnswers {
  /** The system property with the life of an answer, in seconds. */
  public static final String PROPERTY = "sun.net.inetaddr.stale.ttl";

  private static final String OPTION_PREFIX = "-D" + PROPERTY + "=";

  /** Keeps an address for ten years. */
  public static final String JVM_OPTION = OPTION_PREFIX + Duration.ofDays(3650).toSeconds();

  /** A shorter life can end while Kafka is running. */
  private static final Duration MIN_LIFE = Duration.ofDays(365);

  /** Older releases ignore the option. */
  private static final int FIRST_JAVA_RELEASE = 21;

  private StaleDnsAnswers() {}

  /**
   * Returns the pod's {@code dnsConfig.options}, or none if the image's Java keeps no answers. With
   * musl, all attempts share the timeout, and a single attempt fails if one packet is lost. With
   * glibc, each attempt has the whole timeout.
   */
  public static Map<String, String> resolverOptions(KafkaImage image, String tag) {
    if (image.oldestJavaVersion(tag) < FIRST_JAVA_RELEASE) {
      return Map.of();
    }
    return Map.of("timeout", "1", "attempts", image.usesMusl(tag) ? "2" : "1");
  }

  /**
   * Returns whether a running Kafka node is known to reach its peers without DNS. That takes these
   * settings and the broker role. Brokers stay connected to each other for replication, but the
   * followers of a quorum do not, so a dedicated controller may never have resolved its peers.
   */
  public static boolean keepPeersOf(KafkaNode node) {
    String tag = node.container().image().tag().orElse("latest");
    return node.isBroker()
        && node.image().oldestJavaVersion(tag) >= FIRST_JAVA_RELEASE
        && lifeSeconds(node).orElse(0L) > MIN_LIFE.toSeconds()
        && resolverOption(node, "timeout").equals("1")
        && resolverOption(node, "attempts").matches("[12]");
  }

  private static Optional<Long> lifeSeconds(KafkaNode node) {
    return JvmOptionVariables.of(node).stream()
        .flatMap(variable -> Stream.of(variable.text().raw().split("\\s+")))
        .filter(option -> option.startsWith(OPTION_PREFIX))
        .reduce((first, last) -> last)
        .flatMap(option -> KafkaNodeConfig.parseLong(option.substring(OPTION_PREFIX.length())))
        // Java ignores a value that is not an int.
        .filter(seconds -> seconds <= Integer.MAX_VALUE);
  }

  private static String resolverOption(KafkaNode node, String name) {
    return node
        .workload()
        .object()
        .node()
        .itemsAt("spec", "template", "spec", "dnsConfig", "options")
        .stream()
        .filter(each -> each.textAt("name").equals(name))
        .map(each -> each.textAt("value"))
        .reduce("", (first, last) -> last);
  }
}
