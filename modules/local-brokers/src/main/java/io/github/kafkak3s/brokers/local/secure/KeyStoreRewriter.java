package io.github.kafkak3s.brokers.local.secure;

import io.github.kafkak3s.core.certificates.TlsIdentity;
import io.github.kafkak3s.core.kafka.CertificateReload;
import io.github.kafkak3s.manifests.nodes.KafkaNodeConfig;
import io.github.kafkak3s.manifests.nodes.NodeProperty;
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
record KeyStoreRewriter(
    KafkaNodeConfig options,
    SecurityOverrides replaced,
    SecretFiles files,
    String password,
    TlsIdentity identity,
    X509Certificate caCertificate) {
  private static final Pattern STORE_PROPERTY = Pattern.compile(
      "(|listener\\.name\\.[^.]+\\.)ssl\\.((?:keystore|truststore)\\.(?:type|location|filename"
          + "|password|credentials|key|certificate\\.chain|certificates)"
          + "|key\\.(?:password|credentials))");
  private static final String KEY_STORE_PREFIX = "ssl.keystore.";
  private static final String TRUST_STORE_PREFIX = "ssl.truststore.";
  private static final String PEM = "PEM";
  private static final String PKCS12 = "PKCS12";
  private static final String OVERRIDE_REASON =
      "keys and certificates come from Secrets that are not in the manifests";

  /** Returns whether a Kafka node needs a key store or trust store. */
  static boolean areStoresNeeded(KafkaNodeConfig options, List<ListenerSecurity> listeners) {
    return listeners.stream().anyMatch(ListenerSecurity::isTls)
        || options.allProperties().stream()
            .anyMatch(fact -> STORE_PROPERTY.matcher(fact.name()).matches());
  }

  /**
   * Replaces all configured stores, and adds a trust store to TLS listeners that lack one.
   *
   * @param imageCreatesKeyStores whether the image may create key stores that do not appear in the
   *     config
   */
  void replaceStores(List<ListenerSecurity> listeners, boolean imageCreatesKeyStores)
      throws GeneralSecurityException, IOException {
    for (NodeProperty fact : options.allProperties()) {
      Matcher name = STORE_PROPERTY.matcher(fact.name());
      if (name.matches() && isSetToNonEmptyValue(fact.name())) {
        replaceStoreProperty(name.group(1), toKafkaName(name.group(2)));
      }
    }
    for (ListenerSecurity listener : listeners) {
      String prefix = listener.configPrefix();
      boolean hasKeys = isPropertySet(prefix, KEY_STORE_PREFIX + "location")
          || isPropertySet(prefix, KEY_STORE_PREFIX + "key");
      if (listener.isTls() && !hasKeys && imageCreatesKeyStores) {
        writeKeyStore(prefix, PEM);
      }
      boolean hasTrust = isPropertySet(prefix, TRUST_STORE_PREFIX + "location")
          || isPropertySet(prefix, TRUST_STORE_PREFIX + "certificates");
      if (listener.isTls() && !hasTrust) {
        writeTrustStore(prefix, PEM);
      }
    }
  }

  private void replaceStoreProperty(String prefix, String option)
      throws GeneralSecurityException, IOException {
    String name = prefix + "ssl." + option;
    switch (option) {
      case "keystore.key" ->
        overrideProperty(
            name,
            files.writeAndGetReference("key" + keyFileSuffix(prefix), keyPem(prefix)),
            "a test key");
      case "keystore.certificate.chain" ->
        overrideProperty(
            name,
            files.writeAndGetReference("chain.pem", identity.chainPem()),
            "the certificate of that key");
      case "truststore.certificates" ->
        overrideProperty(
            name,
            files.writeAndGetReference("ca.pem", TlsIdentity.toPem(caCertificate)),
            "the certificate of a test CA");
      case "keystore.password", "key.password", "truststore.password" ->
        overrideProperty(name, files.writeAndGetReference("password", password), "a test password");
      case "keystore.location" -> {
        if (options
            .value(CertificateReload.ENGINE_FACTORY_PROPERTY)
            .equals(Optional.of(CertificateReload.ENGINE_FACTORY_CLASS))) {
          files.write("tls.crt", identity.chainPem());
          files.write("tls.key", keyPem(prefix));
          overrideProperty(name, files.path().toString(), "a directory with a test key");
        } else {
          writeKeyStore(prefix, storeType(prefix + KEY_STORE_PREFIX).equals(PEM) ? PEM : PKCS12);
        }
      }
      case "truststore.location" ->
        writeTrustStore(
            prefix, isPropertySet(prefix, TRUST_STORE_PREFIX + "password") ? PKCS12 : PEM);
      default -> {
        // Nothing to do for the store type, because it is replaced together with the store
        // location.
      }
    }
  }

  private void writeKeyStore(String prefix, String type)
      throws GeneralSecurityException, IOException {
    Path file = type.equals(PEM)
        ? files.write("keystore" + keyFileSuffix(prefix), keyPem(prefix) + identity.chainPem())
        : files.write("keystore.p12", identity.toPkcs12Keystore(password));
    setStoreLocation(prefix + KEY_STORE_PREFIX, type, file, "a " + type + " file with a test key");
  }

  private void writeTrustStore(String prefix, String type)
      throws GeneralSecurityException, IOException {
    Path file = type.equals(PEM)
        ? files.write("ca.pem", TlsIdentity.toPem(caCertificate))
        : files.write("truststore.p12", TlsIdentity.toPkcs12Truststore(caCertificate, password));
    setStoreLocation(
        prefix + TRUST_STORE_PREFIX,
        type,
        file,
        "a " + type + " file with the certificate of a test CA");
  }

  private void setStoreLocation(String store, String type, Path file, String displayValue) {
    if (!storeType(store).equals(type)) {
      overrideProperty(store + "type", type, type);
    }
    overrideProperty(store + "location", file.toString(), displayValue);
  }

  private void overrideProperty(String option, String value, String displayValue) {
    replaced.put(option, value, displayValue, OVERRIDE_REASON);
  }

  private String keyPem(String prefix) throws GeneralSecurityException {
    return identity.keyPem(isKeyEncrypted(prefix) ? Optional.of(password) : Optional.empty());
  }

  private String keyFileSuffix(String prefix) {
    return isKeyEncrypted(prefix) ? "-encrypted.pem" : ".pem";
  }

  private boolean isKeyEncrypted(String prefix) {
    return isPropertySet(prefix, "ssl.key.password");
  }

  /** Returns whether a property is set for the listener or for the whole Kafka node. */
  private boolean isPropertySet(String prefix, String option) {
    return options.allProperties().stream()
        .map(NodeProperty::name)
        .filter(this::isSetToNonEmptyValue)
        .map(KeyStoreRewriter::toKafkaName)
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
        .findExplicitOrImageDefault(option)
        .filter(fact -> !fact.value().equals(Optional.of("")))
        .isPresent();
  }

  /**
   * Returns the store type for a prefix such as {@code listener.name.client.ssl.keystore.}, or
   * Kafka's default.
   */
  private String storeType(String store) {
    return options
        .findExplicitOrImageDefault(store + "type")
        .or(() ->
            options.findExplicitOrImageDefault(store.substring(store.indexOf("ssl.")) + "type"))
        .flatMap(NodeProperty::value)
        .map(String::trim)
        .orElse(options.catalogue().defaultOf(store.substring(store.indexOf("ssl.")) + "type"));
  }
}
