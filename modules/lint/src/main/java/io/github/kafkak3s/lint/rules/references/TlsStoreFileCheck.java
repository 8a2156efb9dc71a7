package io.github.kafkak3s.lint.rules.references;

import io.github.kafkak3s.core.diagnostics.Impact;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.NodeListener;
import io.github.kafkak3s.manifests.nodes.NodeProperty;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Reports missing key stores and trust stores of TLS listeners. The public Kafka images contain
 * neither.
 */
record TlsStoreFileCheck(KafkaNode node, Reporter reporter) {
  private static final List<String> STORE_LOCATION_PROPERTIES =
      List.of("ssl.keystore.location", "ssl.truststore.location");

  /** Properties that can provide a listener's private key. */
  private static final List<String> PRIVATE_KEY_PROPERTIES = List.of(
      "ssl.keystore.location",
      "ssl.keystore.key",
      "ssl.keystore.certificate.chain",
      "security.providers");

  /** Matches the JVM and operating system trust stores, which the images do contain. */
  private static final Pattern SYSTEM_TRUST_STORE = Pattern.compile(
      ".*cacerts|/etc/(?:ssl|pki)/(?:.*ca-(?:certificates|bundle)[.a-z]*|cert\\.pem)");

  void check() {
    if (!node.image().mapsAllKafkaVariables()) {
      return;
    }
    for (NodeListener listener : node.listeners()) {
      if (listener.isEncrypted()
          && (node.usesBuiltInSslEngineFactory(listener) || node.reloadsCertificates())) {
        if (lacksPrivateKey(listener)) {
          reportMissingKeyStore(listener);
          return;
        }
        for (String option : STORE_LOCATION_PROPERTIES) {
          Optional<NodeProperty> setting = node.declaredConfig()
              .findFirstExplicit(List.of(listener.prefixedPropertyName(option), option));
          String path = setting.flatMap(NodeProperty::value).map(String::trim).orElse("");
          if (path.startsWith("/")
              && !SYSTEM_TRUST_STORE.matcher(path).matches()
              && !MissingPath.mayExistAtRuntime(node, path)) {
            reportMissingFile(listener, setting.get(), path);
            return;
          }
        }
      }
    }
  }

  private boolean lacksPrivateKey(NodeListener listener) {
    boolean isLacking = node.environment().isComplete()
        && node.environment().all().stream()
            .noneMatch(variable -> variable.name().contains("KEYSTORE"));
    for (String option : PRIVATE_KEY_PROPERTIES) {
      isLacking &= node.declaredConfig().isDefinitelyUnset(option)
          && node.declaredConfig().isDefinitelyUnset(listener.prefixedPropertyName(option));
    }
    return isLacking;
  }

  private void reportMissingKeyStore(NodeListener listener) {
    reporter
        .at(
            node.declaredConfig().findOrDefault("listeners").orElseThrow().keyLocation(),
            "the listener %s of %s uses %s, but no key store is set"
                .formatted(listener.name(), node.podName(), listener.protocol().orElseThrow()))
        .impact(node.isInterNodeListener(listener) ? Impact.CANNOT_RUN : Impact.CANNOT_SERVE)
        .consequence(
            "Kafka starts without a certificate, and every connection to the listener fails"
                + " (handshake_failure)")
        .help(
            "set ssl.keystore.location. For a file from cert-manager, also set ssl.keystore.type=PEM. If you do not want TLS, map the listener to PLAINTEXT");
  }

  private void reportMissingFile(NodeListener listener, NodeProperty setting, String path) {
    reporter
        .at(
            setting.definitionLocation(),
            "%s of the listener %s is %s, which does not exist in %s"
                .formatted(setting.name(), listener.name(), path, node.podName()))
        .consequence("Kafka exits at startup with the error Failed to load SSL "
            + (setting.name().endsWith(STORE_LOCATION_PROPERTIES.get(0))
                ? "keystore"
                : "truststore"))
        .help("mount the Secret that contains the file, or correct the path");
  }
}
