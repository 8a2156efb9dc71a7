package io.github.kafkak3s.compiler.cluster;

import io.github.kafkak3s.compiler.spec.KafkaSpec;
import io.github.kafkak3s.compiler.spec.Located;
import io.github.kafkak3s.compiler.spec.Option;
import io.github.kafkak3s.compiler.spec.PoolSpec;
import io.github.kafkak3s.compiler.spec.TlsSpec;
import io.github.kafkak3s.core.diagnostics.CompilerRules;
import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.kafka.CipherSuites;
import io.github.kafkak3s.core.kafka.ListenerOption;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Rejects TLS versions and cipher suites with which no handshake can succeed. Kafka's config
 * definitions accept any text for them, but a broker tries a handshake with itself at startup, and
 * exits if it fails.
 *
 * @param config the properties of a pool, including those that it inherits
 * @param provenSuites the lists of cipher suites that may already run with the user's own key
 * @param javaVersion the Java release in the brokers' image
 */
record TlsAlgorithmChecks(
    Map<String, String> config,
    List<Listener> listeners,
    Set<String> provenSuites,
    int javaVersion,
    Findings findings) {

  private static final String CONTEXT_PROTOCOL = "ssl.protocol";
  private static final String PROTOCOLS = "ssl.enabled.protocols";
  private static final String CIPHER_SUITES = "ssl.cipher.suites";
  private static final String PROVIDER = "ssl.provider";
  private static final String TLS_12 = "TLSv1.2";
  private static final String TLS_13 = "TLSv1.3";
  private static final Set<String> KNOWN_PROTOCOLS = Set.of("TLSv1", "TLSv1.1", TLS_12, TLS_13);

  /** The names of {@code SSLContext} that enable TLS 1.2 or later. Java ignores their case. */
  private static final List<String> USABLE_CONTEXTS = List.of(TLS_13, TLS_12, "TLS", "SSL");

  /** Checks the effective config of each pool, and reports a problem that pools share once. */
  static void checkEachPool(
      KafkaSpec spec,
      List<Listener> listeners,
      int javaVersion,
      PreviousState previous,
      Findings findings) {
    // The Secret of a running cluster can hold an RSA key, unless cert-manager issues it.
    boolean isIssued = spec.optionalValue(KafkaSpec.TLS)
        .flatMap(tls -> tls.find(TlsSpec.CERT_MANAGER))
        .isPresent();
    Set<String> provenSuites = isIssued ? Set.of() : previous.cipherSuites();
    Findings ofPools = new Findings();
    for (Located<PoolSpec> pool : spec.value(KafkaSpec.NODE_POOLS).values()) {
      Map<String, Option> options = new LinkedHashMap<>(spec.value(KafkaSpec.CONFIG));
      options.putAll(pool.value().value(PoolSpec.CONFIG));
      Map<String, String> config = NodeOptions.mergeConfigs(options, Map.of());
      options.forEach(
          new TlsAlgorithmChecks(config, listeners, provenSuites, javaVersion, ofPools)::check);
    }
    ofPools.sorted().stream().distinct().forEach(findings::add);
  }

  private void check(String name, Option option) {
    String property = ListenerOption.parse(name).map(ListenerOption::option).orElse(name);
    String prefix = name.substring(0, name.length() - property.length());
    switch (property) {
      case PROTOCOLS -> checkProtocols(prefix, option);
      case CIPHER_SUITES -> checkCipherSuites(prefix, option);
      case CONTEXT_PROTOCOL -> checkContextProtocol(prefix, option);
      default -> {}
    }
  }

  private void checkProtocols(String prefix, Option option) {
    List<String> protocols = itemsOf(option.text());
    boolean isUsable = protocols.contains(TLS_12) || protocols.contains(TLS_13);
    if (!protocols.isEmpty() && !(isUsable && KNOWN_PROTOCOLS.containsAll(protocols))) {
      report(
          option,
          prefix + PROTOCOLS + " names a TLS version that Java does not offer",
          "list TLSv1.3, TLSv1.2 or both");
    } else if (!prefix.isEmpty() && !config.containsKey(prefix + CONTEXT_PROTOCOL)) {
      checkContextOffersEnabledVersion(prefix, option);
    }
  }

  private void checkContextProtocol(String prefix, Option option) {
    if (itemsOf(option.text()).isEmpty() || hasOwnProvider(prefix)) {
      return;
    }
    if (USABLE_CONTEXTS.stream().noneMatch(option.text().strip()::equalsIgnoreCase)) {
      report(
          option,
          prefix + CONTEXT_PROTOCOL + " names a TLS version that Java does not offer",
          "remove %s%s, and select versions with %s"
              .formatted(prefix, CONTEXT_PROTOCOL, PROTOCOLS));
    } else {
      checkContextOffersEnabledVersion(prefix, option);
    }
  }

  /** The default cipher suites of a TLS 1.2 context include none for TLS 1.3. */
  private void checkContextOffersEnabledVersion(String prefix, Option option) {
    List<String> protocols = itemsOf(valueOf(prefix, PROTOCOLS));
    if (valueOf(prefix, CONTEXT_PROTOCOL).strip().equalsIgnoreCase(TLS_12)
        && valueOf(prefix, CIPHER_SUITES).isBlank()
        && protocols.contains(TLS_13)
        && !protocols.contains(TLS_12)) {
      report(
          option,
          "%s is TLSv1.2, but %s allows only TLSv1.3".formatted(CONTEXT_PROTOCOL, PROTOCOLS),
          "set %s%s to TLSv1.3, which is Kafka's default".formatted(prefix, CONTEXT_PROTOCOL));
    }
  }

  private void checkCipherSuites(String prefix, Option option) {
    String name = prefix + CIPHER_SUITES;
    List<String> suites = itemsOf(option.text());
    if (suites.isEmpty()) {
      return;
    }
    List<String> protocols = itemsOf(valueOf(prefix, PROTOCOLS));
    List<String> enabled = suites.stream()
        .filter(suite -> protocols.isEmpty() || protocols.contains(protocolOf(suite)))
        .toList();
    Optional<String> unknown =
        suites.stream().filter(suite -> !CipherSuites.isKnown(suite)).findFirst();
    if (unknown.isPresent() && !hasOwnProvider(prefix)) {
      report(
          option,
          "%s names the cipher suite %s, which Java does not know"
              .formatted(name, Texts.quote(unknown.get())),
          "use the IANA names, such as TLS_AES_256_GCM_SHA384");
    } else if (enabled.isEmpty()) {
      report(
          option,
          name + " has no cipher suite for the enabled TLS versions",
          "add a suite for an enabled version. Only the names for TLS 1.2 contain _WITH_");
    } else if (usesClusterKey(prefix)
        && provenSuites.stream().map(TlsAlgorithmChecks::itemsOf).noneMatch(suites::equals)
        && enabled.stream().noneMatch(TlsAlgorithmChecks::fitsEcKey)) {
      report(
          option,
          name + " has no usable cipher suite for the brokers' ECDSA key",
          "add TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384 to the list");
    } else if (!hasOwnProvider(prefix)
        && enabled.stream().allMatch(suite -> CipherSuites.isDisabled(suite, javaVersion))) {
      warnAboutDisabledSuites(name, option);
    }
  }

  /** This is not an error, because an image or a JVM option can enable the suites again. */
  private void warnAboutDisabledSuites(String name, Option option) {
    findings.add(
        new Finding(
            CompilerRules.INVALID_OPTION_VALUE,
            Severity.WARNING,
            option.location(),
            "TLS connections would fail, because Java %s in the brokers' image disables every usable cipher suite of %s"
                .formatted(javaVersion, name),
            "add TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384 for an RSA key, or TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384 for an ECDSA key"));
  }

  /** Returns whether a listener with the prefix, or any listener, has the cluster's certificate. */
  private boolean usesClusterKey(String prefix) {
    return listeners.stream()
        .filter(listener -> {
          String own = ListenerOption.prefix(listener.name());
          return prefix.isEmpty() ? !config.containsKey(own + CIPHER_SUITES) : own.equals(prefix);
        })
        .anyMatch(listener -> listener.isEncrypted()
            && listener.exposure().flatMap(Exposure::certificate).isEmpty());
  }

  /** Java disables the ECDSA suites with other ciphers, such as RC4, or with static ECDH. */
  private static boolean fitsEcKey(String suite) {
    return suite.matches("TLS_(ECDHE_ECDSA_WITH_)?(AES|CHACHA20)_\\w+");
  }

  private boolean hasOwnProvider(String prefix) {
    return !valueOf(prefix, PROVIDER).isBlank();
  }

  /** Returns a listener's own value, or else the common value, or else an empty string. */
  private String valueOf(String prefix, String property) {
    return config.getOrDefault(prefix + property, config.getOrDefault(property, ""));
  }

  private static String protocolOf(String suite) {
    return suite.contains("_WITH_") ? TLS_12 : TLS_13;
  }

  /** Returns no items if Java's defaults apply, or if a config provider supplies the value. */
  private static List<String> itemsOf(String text) {
    return text.isBlank() || text.contains("${")
        ? List.of()
        : List.of(text.strip().split("\\s*,\\s*"));
  }

  private void report(Option option, String problem, String help) {
    findings.add(
        CompilerRules.INVALID_OPTION_VALUE,
        option.location(),
        "TLS connections would fail, because " + problem,
        help);
  }
}
