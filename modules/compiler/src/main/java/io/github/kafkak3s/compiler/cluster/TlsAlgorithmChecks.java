package io.github.kafkak3s.compiler.cluster;

import io.github.kafkak3s.compiler.spec.Option;
import io.github.kafkak3s.core.diagnostics.CompilerRules;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.kafka.ListenerOption;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Rejects TLS versions and cipher suites with which no handshake can succeed. Kafka's config
 * definitions accept any text for them.
 *
 * @param config the properties of the same {@code config} map
 */
record TlsAlgorithmChecks(Map<String, String> config, Findings findings) {
  private static final String PROTOCOLS = "ssl.enabled.protocols";
  private static final String CIPHER_SUITES = "ssl.cipher.suites";
  private static final String TLS_12 = "TLSv1.2";
  private static final String TLS_13 = "TLSv1.3";
  private static final Set<String> KNOWN_PROTOCOLS = Set.of("TLSv1", "TLSv1.1", TLS_12, TLS_13);

  void check(String name, Option option) {
    String property = ListenerOption.parse(name).map(ListenerOption::option).orElse(name);
    if (property.equals(PROTOCOLS)) {
      checkProtocols(name, option);
    } else if (property.equals(CIPHER_SUITES)) {
      checkCipherSuites(name, option);
    }
  }

  private void checkProtocols(String name, Option option) {
    List<String> protocols = itemsOf(option.text());
    boolean isUsable = protocols.contains(TLS_12) || protocols.contains(TLS_13);
    if (!protocols.isEmpty() && !(isUsable && KNOWN_PROTOCOLS.containsAll(protocols))) {
      report(
          option,
          name + " names a TLS version that Java does not offer",
          "list TLSv1.3, TLSv1.2 or both");
    }
  }

  private void checkCipherSuites(String name, Option option) {
    List<String> suites = itemsOf(option.text());
    List<String> protocols = itemsOf(config.getOrDefault(
        name.replace(CIPHER_SUITES, PROTOCOLS), config.getOrDefault(PROTOCOLS, "")));
    if (!suites.stream().allMatch(suite -> suite.matches("(TLS|SSL)_\\w+"))) {
      report(
          option,
          name + " names a cipher suite that Java does not know",
          "use the IANA names, such as TLS_AES_256_GCM_SHA384");
    } else if (!suites.isEmpty()
        && !protocols.isEmpty()
        && suites.stream().map(TlsAlgorithmChecks::protocolOf).noneMatch(protocols::contains)) {
      report(
          option,
          name + " has no cipher suite for the enabled TLS versions",
          "add a suite for an enabled version. Only the names for TLS 1.2 contain _WITH_");
    }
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
