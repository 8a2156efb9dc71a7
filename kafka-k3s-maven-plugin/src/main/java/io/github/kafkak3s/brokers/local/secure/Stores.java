package io.github.kafkak3s.brokers.local.secure;

import io.github.kafkak3s.core.certificates.Identity;
import io.github.kafkak3s.core.kafka.CertificateReload;
import io.github.kafkak3s.manifests.nodes.NodeOption;
import io.github.kafkak3s.manifests.nodes.Options;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Replaces a Kafka node's keys and certificates with test versions. The format is preserved: inline
 * PEM, a PEM file or a password-protected store.
 *
 * @param password the password for all keys and stores
 */
record Stores(
    Options options,
    ReplacedOptions replaced,
    SecretFiles files,
    String password,
    Identity identity,
    X509Certificate authority) {
  private static final Pattern OPTION = Pattern.compile(
      "(|listener\\.name\\.[^.]+\\.)ssl\\.((?:keystore|truststore)\\.(?:type|location|filename"
          + "|password|credentials|key|certificate\\.chain|certificates)"
          + "|key\\.(?:password|credentials))");
  private static final String KEY_STORE_PREFIX = "ssl.keystore.";
  private static final String TRUST_STORE_PREFIX = "ssl.truststore.";
  private static final String PEM = "PEM";
  private static final String PKCS12 = "PKCS12";
  private static final String REASON =
      "keys and certificates come from Secrets that are not in the bundle";

  /** Returns whether a Kafka node needs a key store or trust store. */
  static boolean areNeeded(Options options, List<ListenerSecurity> listeners) {
    return listeners.stream().anyMatch(ListenerSecurity::isTls)
        || options.all().stream().anyMatch(fact -> OPTION.matcher(fact.name()).matches());
  }

  /**
   * Replaces all configured stores, and adds a trust store to TLS listeners that lack one.
   *
   * @param imageCreatesKeyStores whether the image may create key stores that do not appear in the
   *     config
   */
  void replace(List<ListenerSecurity> listeners, boolean imageCreatesKeyStores)
      throws GeneralSecurityException, IOException {
    for (NodeOption fact : options.all()) {
      Matcher name = OPTION.matcher(fact.name());
      if (name.matches() && isSetToNonEmptyValue(fact.name())) {
        replace(name.group(1), toKafkaName(name.group(2)));
      }
    }
    for (ListenerSecurity listener : listeners) {
      String prefix = listener.prefix();
      boolean hasKeys =
          has(prefix, KEY_STORE_PREFIX + "location") || has(prefix, KEY_STORE_PREFIX + "key");
      if (listener.isTls() && !hasKeys && imageCreatesKeyStores) {
        writeKeyStore(prefix, PEM);
      }
      boolean hasTrust = has(prefix, TRUST_STORE_PREFIX + "location")
          || has(prefix, TRUST_STORE_PREFIX + "certificates");
      if (listener.isTls() && !hasTrust) {
        writeTrustStore(prefix, PEM);
      }
    }
  }

  private void replace(String prefix, String option) throws GeneralSecurityException, IOException {
    String name = prefix + "ssl." + option;
    switch (option) {
      case "keystore.key" ->
        put(name, files.writeAndGetReference("key" + suffix(prefix), keyPem(prefix)), "a test key");
      case "keystore.certificate.chain" ->
        put(
            name,
            files.writeAndGetReference("chain.pem", identity.chainPem()),
            "the certificate of that key");
      case "truststore.certificates" ->
        put(
            name,
            files.writeAndGetReference("ca.pem", Identity.toPem(authority)),
            "the certificate of a test CA");
      case "keystore.password", "key.password", "truststore.password" ->
        put(name, files.writeAndGetReference("password", password), "a test password");
      case "keystore.location" -> {
        if (options.value(CertificateReload.OPTION).equals(Optional.of(CertificateReload.CLASS))) {
          files.write("tls.crt", identity.chainPem());
          files.write("tls.key", keyPem(prefix));
          put(name, files.path().toString(), "a directory with a test key");
        } else {
          writeKeyStore(prefix, type(prefix + KEY_STORE_PREFIX).equals(PEM) ? PEM : PKCS12);
        }
      }
      case "truststore.location" ->
        writeTrustStore(prefix, has(prefix, TRUST_STORE_PREFIX + "password") ? PKCS12 : PEM);
      default -> {
        // Nothing to do for the store type, because it is replaced together with the store
        // location.
      }
    }
  }

  private void writeKeyStore(String prefix, String type)
      throws GeneralSecurityException, IOException {
    Path file = type.equals(PEM)
        ? files.write("keystore" + suffix(prefix), keyPem(prefix) + identity.chainPem())
        : files.write("keystore.p12", identity.toPkcs12Keystore(password));
    setStoreLocation(prefix + KEY_STORE_PREFIX, type, file, "a " + type + " file with a test key");
  }

  private void writeTrustStore(String prefix, String type)
      throws GeneralSecurityException, IOException {
    Path file = type.equals(PEM)
        ? files.write("ca.pem", Identity.toPem(authority))
        : files.write("truststore.p12", Identity.trustStore(authority, password));
    setStoreLocation(
        prefix + TRUST_STORE_PREFIX,
        type,
        file,
        "a " + type + " file with the certificate of a test CA");
  }

  private void setStoreLocation(String store, String type, Path file, String displayValue) {
    if (!type(store).equals(type)) {
      put(store + "type", type, type);
    }
    put(store + "location", file.toString(), displayValue);
  }

  private void put(String option, String value, String displayValue) {
    replaced.put(option, value, displayValue, REASON);
  }

  private String keyPem(String prefix) throws GeneralSecurityException {
    return identity.keyPem(isEncrypted(prefix) ? Optional.of(password) : Optional.empty());
  }

  private String suffix(String prefix) {
    return isEncrypted(prefix) ? "-encrypted.pem" : ".pem";
  }

  private boolean isEncrypted(String prefix) {
    return has(prefix, "ssl.key.password");
  }

  /** Returns whether a property is set for the listener or for the whole Kafka node. */
  private boolean has(String prefix, String option) {
    return options.all().stream()
        .map(NodeOption::name)
        .filter(this::isSetToNonEmptyValue)
        .map(Stores::toKafkaName)
        .anyMatch(name -> name.equals(option) || name.equals(prefix + option));
  }

  /**
   * Converts a property name that is specific to a container image to Kafka's own name. For
   * example, {@code ssl.keystore.filename} becomes {@code ssl.keystore.location}.
   */
  private static String toKafkaName(String option) {
    return option.replace("filename", "location").replace("credentials", "password");
  }

  private boolean isSetToNonEmptyValue(String option) {
    return options
        .withImageDefaults(option)
        .filter(fact -> !fact.value().equals(Optional.of("")))
        .isPresent();
  }

  /**
   * Returns the store type for a prefix such as {@code listener.name.client.ssl.keystore.}, or
   * Kafka's default.
   */
  private String type(String store) {
    return options
        .withImageDefaults(store + "type")
        .or(() -> options.withImageDefaults(store.substring(store.indexOf("ssl.")) + "type"))
        .flatMap(NodeOption::value)
        .map(String::trim)
        .orElse(options.catalogue().defaultOf(store.substring(store.indexOf("ssl.")) + "type"));
  }
}
