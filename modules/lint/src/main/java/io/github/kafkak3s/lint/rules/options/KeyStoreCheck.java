package io.github.kafkak3s.lint.rules.options;

import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.NodeListener;
import io.github.kafkak3s.manifests.nodes.NodeProperty;
import io.github.kafkak3s.manifests.start.Placeholders;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Checks the key store type and password of TLS listeners. Kafka assumes JKS if
 * {@code ssl.keystore.type} is not set, and it requires a password for every type except PEM (see
 * Kafka's {@code DefaultSslEngineFactory}).
 */
record KeyStoreCheck(KafkaNode node, Reporter reporter) {
  private static final String LOCATION = "ssl.keystore.location";
  private static final String TYPE = "ssl.keystore.type";
  private static final String PASSWORD = "ssl.keystore.password";
  private static final Set<String> FILE_TYPES = Set.of("JKS", "JCEKS", "PKCS12", "PEM");

  /** The other types of the JDK, and the types of Bouncy Castle, which FIPS images contain. */
  private static final Set<String> PROVIDER_TYPES =
      Set.of("PKCS11", "DKS", "CASEEXACTJKS", "BCFKS", "BCPKCS12", "BKS", "FIPS", "UBER");

  private static final Pattern PEM_FILE_NAME = Pattern.compile(".*\\.(?:pem|crt|cer|key)");

  private static final Pattern PATH =
      Pattern.compile("\\.{0,2}/[\\w./-]+|[\\w./-]+\\.(?:pem|crt|cer|key)");
  private static final List<String> PEM_TEXT_PROPERTIES =
      List.of("ssl.keystore.key", "ssl.keystore.certificate.chain", "ssl.truststore.certificates");

  void check() {
    // The image's entrypoint derives key store properties from variables such as
    // KAFKA_SSL_KEYSTORE_CREDENTIALS, so skip the check if that variable may be set.
    boolean isKnown = node.image().hasKnownEntrypoint()
        && !node.mayRunBitnamiEntrypoint()
        && node.environment().isDefinitelyUnset("KAFKA_SSL_KEYSTORE_CREDENTIALS");
    for (NodeListener listener : node.listeners()) {
      if (listener.isEncrypted()
          && (reportIfPemTextIsPath(listener) || isKnown && reportIfInvalid(listener))) {
        return;
      }
    }
  }

  private boolean reportIfPemTextIsPath(NodeListener listener) {
    Optional<NodeProperty> path = PEM_TEXT_PROPERTIES.stream()
        .flatMap(name -> findExplicitOption(listener, name).stream())
        .filter(property -> PATH.matcher(property.value().orElse("").trim()).matches())
        .filter(property -> node.usesBuiltInSslEngineFactory(listener))
        .findFirst();
    path.ifPresent(property -> reporter
        .at(
            property.definitionLocation(),
            property.name() + " takes PEM text, but its value is a path")
        .consequence("Kafka finds no PEM entries in the value and exits at startup")
        .help(
            "set config.providers=dir and config.providers.dir.class=org.apache.kafka.common.config.provider.DirectoryConfigProvider. Then write each such path as ${dir:<directory>:<file name>}")
        .about(property.name()));
    return path.isPresent();
  }

  private boolean reportIfInvalid(NodeListener listener) {
    Optional<NodeProperty> location = findExplicitOption(listener, LOCATION);
    Optional<String> type = findExplicitOption(listener, TYPE)
        .map(NodeProperty::value)
        .orElseGet(() -> node.declaredConfig().value(TYPE));
    if (type.isEmpty() || !node.usesBuiltInSslEngineFactory(listener)) {
      return false;
    }
    if (location.isEmpty() || location.get().value().filter(String::isBlank).isPresent()) {
      return reportIfOnlyPasswordIsSet(listener, type.get().trim());
    }
    if (reportIfTypeIsUnknown(listener, type.get().trim())) {
      return true;
    }
    String path = location.get().value().orElse("").trim().toLowerCase(Locale.ROOT);
    if (type.get().trim().equalsIgnoreCase("PEM")) {
      return reportIfKeyMissing(listener, location.get(), path);
    }
    boolean isPem = PEM_FILE_NAME.matcher(path).matches();
    boolean hasNoPassword = findExplicitOption(listener, PASSWORD).isEmpty()
        && node.declaredConfig().isDefinitelyUnset(PASSWORD);
    if (!isPem && !hasNoPassword) {
      return false;
    }
    reporter
        .at(
            location.get().definitionLocation(),
            isPem
                ? "the key store of the listener %s is a PEM file, but %s is %s"
                    .formatted(listener.name(), TYPE, type.get().trim())
                : "the key store of the listener %s is of type %s, but %s is not set"
                    .formatted(listener.name(), type.get().trim(), PASSWORD))
        .consequence("Kafka cannot load the key store and exits at startup")
        .help(isPem ? "set %s to PEM".formatted(TYPE) : "set " + PASSWORD)
        .about(LOCATION);
    return true;
  }

  private boolean reportIfOnlyPasswordIsSet(NodeListener listener, String type) {
    Optional<NodeProperty> password = findExplicitOption(listener, PASSWORD);
    // The entrypoint derives the location from this variable. A PKCS11 token has no file.
    if (password.isEmpty()
        || !node.declaredConfig().isComplete()
        || !node.environment().isDefinitelyUnset("KAFKA_SSL_KEYSTORE_FILENAME")
        || !FILE_TYPES.contains(type.toUpperCase(Locale.ROOT))) {
      return false;
    }
    reporter
        .at(
            password.get().definitionLocation(),
            "%s is set, but the listener %s has no %s"
                .formatted(password.get().name(), listener.name(), LOCATION))
        .consequence("Kafka cannot load the key store and exits at startup")
        .help(
            "set %s to the path of the key store. If the key is in ssl.keystore.key, remove the password instead"
                .formatted(LOCATION))
        .about(LOCATION);
    return true;
  }

  private boolean reportIfTypeIsUnknown(NodeListener listener, String type) {
    String name = type.toUpperCase(Locale.ROOT);
    Optional<NodeProperty> setting = findExplicitOption(listener, TYPE);
    if (setting.isEmpty()
        || FILE_TYPES.contains(name)
        || PROVIDER_TYPES.contains(name)
        || !Placeholders.findReferences(setting.get().rawValue()).isEmpty()
        || !node.declaredConfig().isDefinitelyUnset("security.providers")) {
      return false;
    }
    reporter
        .at(
            setting.get().definitionLocation(),
            "%s is %s, which is not a key store type"
                .formatted(setting.get().name(), Texts.quote(type)))
        .consequence("Kafka cannot load the key store and exits at startup")
        .help("set %s to PKCS12, JKS or PEM, to match the key store file"
            .formatted(setting.get().name()))
        .about(TYPE);
    return true;
  }

  /**
   * Reports a PEM key store that points to cert-manager's tls.crt, which contains certificates but
   * no private key. Returns whether a finding was reported.
   */
  private boolean reportIfKeyMissing(NodeListener listener, NodeProperty location, String path) {
    String secret =
        node.volumeAt(path).map(volume -> volume.textAt("secret", "secretName")).orElse("");
    boolean isOfCertificate = !secret.isEmpty()
        && path.endsWith("/tls.crt")
        && reporter.bundle().set().ofKind("Certificate").stream()
            .anyMatch(each -> each.node().textAt("spec", "secretName").equals(secret));
    if (isOfCertificate) {
      reporter
          .at(
              location.definitionLocation(),
              "the key store of the listener %s is tls.crt, which contains no private key"
                  .formatted(listener.name()))
          .consequence(
              "Kafka exits at startup with \"No matching PRIVATE KEY entries in PEM file\"")
          .help(
              "use tls-combined.pem as the key store. To get that file, set additionalOutputFormats: [{type: CombinedPEM}] in the Certificate")
          .about(LOCATION);
    }
    return isOfCertificate;
  }

  private Optional<NodeProperty> findExplicitOption(NodeListener listener, String option) {
    return node.declaredConfig()
        .findFirstExplicit(List.of(listener.prefixedPropertyName(option), option));
  }
}
