package io.github.kafkak3s.core.kafka;

import io.github.kafkak3s.core.diagnostics.Resources;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The TLS cipher suites of OpenJDK, which Kafka's images run. The JVM that runs the plugin is never
 * queried, because its release, providers and security settings can differ from the broker's.
 */
public final class CipherSuites {
  private static final Set<String> NAMES =
      Set.copyOf(Resources.readLines(CipherSuites.class, "cipher-suites.txt"));

  /** The suites that {@code jdk.tls.disabledAlgorithms} lists in Java 17 and later. */
  private static final Pattern WEAK = Pattern.compile("_(?:anon|EXPORT|NULL|RC4|3?DES|ECDH)_");

  /**
   * Later updates of Java 17 and 21 also disable RSA key exchange, but a tag does not show them.
   */
  private static final int FIRST_JAVA_WITHOUT_RSA_KEY_EXCHANGE = 24;

  private CipherSuites() {}

  /** Returns whether Java accepts the name, even if it never negotiates the suite. */
  public static boolean isKnown(String name) {
    return NAMES.contains(name);
  }

  /** Returns whether a Java release, such as 21, disables the suite by default. */
  public static boolean isDisabled(String name, int javaVersion) {
    return WEAK.matcher(name).find()
        || name.startsWith("TLS_RSA_") && javaVersion >= FIRST_JAVA_WITHOUT_RSA_KEY_EXCHANGE;
  }
}
