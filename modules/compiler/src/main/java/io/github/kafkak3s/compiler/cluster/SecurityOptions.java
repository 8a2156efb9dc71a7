package io.github.kafkak3s.compiler.cluster;

import io.github.kafkak3s.compiler.spec.Authentication;
import io.github.kafkak3s.core.kafka.CertificateReload;
import io.github.kafkak3s.core.kafka.ListenerOption;
import io.github.kafkak3s.core.kafka.ParsedJaasConfig;
import io.github.kafkak3s.core.kafka.TokenValidation;
import io.github.kafkak3s.manifests.nodes.AuthorizerSettings;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The Kafka properties for TLS, authentication and authorization. They contain no secrets: a config
 * provider reads the certificates from PEM files.
 */
public final class SecurityOptions {
  /** The mount path of the TLS Secret. */
  public static final String TLS_PATH = "/etc/kafka-k3s-tls";

  private static final String CONFIG_PROVIDERS_PROPERTY = "config.providers";
  private static final String TLS_PROVIDER_NAME = "tls";
  private static final String ALLOWED_PATHS =
      CONFIG_PROVIDERS_PROPERTY + "." + TLS_PROVIDER_NAME + ".param.allowed.paths";

  private SecurityOptions() {}

  /**
   * Returns the TLS properties shared by clients and Kafka nodes: certificate, private key and CA.
   */
  public static Map<String, String> certificateProperties() {
    Map<String, String> options = new LinkedHashMap<>();
    String provider = CONFIG_PROVIDERS_PROPERTY + "." + TLS_PROVIDER_NAME;
    options.put(CONFIG_PROVIDERS_PROPERTY, TLS_PROVIDER_NAME);
    options.put(
        provider + ".class", "org.apache.kafka.common.config.provider.DirectoryConfigProvider");
    options.put(ALLOWED_PATHS, TLS_PATH);
    options.put("ssl.keystore.type", "PEM");
    putKeyStoreProperties("", TLS_PATH, options);
    options.put("ssl.truststore.type", "PEM");
    options.put("ssl.truststore.certificates", fileReference(TLS_PATH, "ca.crt"));
    return options;
  }

  /**
   * Returns the properties that make Kafka reload its certificates for each new connection. They
   * are passed on the command line, because the properties file is also read by Kafka's tools and
   * by pods with older defaults, and neither can load the SSL engine factory that does the
   * reloading.
   *
   * @param listenersWithOwnCertificate the listeners that have their own certificate
   */
  public static Map<String, String> certificateReloadProperties(
      List<Listener> listenersWithOwnCertificate) {
    Map<String, String> options = new LinkedHashMap<>();
    options.put(CertificateReload.ENGINE_FACTORY_PROPERTY, CertificateReload.ENGINE_FACTORY_CLASS);
    options.put("ssl.keystore.location", TLS_PATH);
    options.put("ssl.truststore.location", TLS_PATH + "/ca.crt");
    for (Listener listener : listenersWithOwnCertificate) {
      options.put(
          ListenerOption.prefix(listener.name()) + "ssl.keystore.location", tlsPath(listener));
    }
    return options;
  }

  /**
   * Returns the properties that replace Kafka's token validator, unless the user has chosen
   * another. They are passed on the command line, because pods with older defaults lack the class.
   */
  public static Map<String, String> tokenValidatorProperties(Cluster cluster, Pool pool) {
    Map<String, String> options = new LinkedHashMap<>();
    for (Listener listener : cluster.listeners()) {
      String name = ListenerOption.prefix(listener.name()) + TokenValidation.HANDLER_PROPERTY;
      if (pool.nodes().stream()
          .anyMatch(node -> OAuth.KAFKA_VALIDATOR.equals(node.options().get(name)))) {
        options.put(name, TokenValidation.HANDLER_CLASS);
      }
    }
    return options;
  }

  private static void putKeyStoreProperties(
      String prefix, String directory, Map<String, String> options) {
    options.put(prefix + "ssl.keystore.certificate.chain", fileReference(directory, "tls.crt"));
    options.put(prefix + "ssl.keystore.key", fileReference(directory, "tls.key"));
  }

  private static String fileReference(String directory, String name) {
    return "${" + TLS_PROVIDER_NAME + ":" + directory + ":" + name + "}";
  }

  /** Returns the mount path of a listener's own certificate. */
  public static String tlsPath(Listener listener) {
    return TLS_PATH + "-" + listener.portName();
  }

  /**
   * Returns the security properties of a Kafka node.
   *
   * @param cluster the cluster name, which is the common name of the nodes' certificate
   * @param listeners all listeners of the cluster
   * @param nodeListeners the listeners that this node opens
   */
  static Map<String, String> nodeProperties(
      Security security, String cluster, List<Listener> listeners, List<Listener> nodeListeners) {
    Map<String, String> options = certificateProperties();
    for (Listener listener : nodeListeners) {
      String prefix = ListenerOption.prefix(listener.name());
      if (listener.requiresCertificate()) {
        options.put(prefix + "ssl.client.auth", "required");
      } else if (listener.requiresPassword()) {
        options.put(prefix + "sasl.enabled.mechanisms", "SCRAM-SHA-512");
        options.put(
            prefix + "scram-sha-512.sasl.jaas.config",
            ParsedJaasConfig.LoginModuleEntry.forMechanism("SCRAM-SHA-512", Map.of())
                .toPropertyValue());
      }
      if (listener.exposure().flatMap(Exposure::certificate).isPresent()) {
        options.merge(ALLOWED_PATHS, tlsPath(listener), (all, own) -> all + "," + own);
        putKeyStoreProperties(prefix, tlsPath(listener), options);
      }
      if (security.acceptsTokens(listener)) {
        options.putAll(
            security.oauth().get().listenerProperties(listener, listener.requiresPassword()));
        options.putAll(security.oauth().get().tokenValidationProperties());
      }
    }
    if (security.usesAuthorizer()) {
      options.put(AuthorizerSettings.CLASS_NAME_PROPERTY, AuthorizerSettings.STANDARD_AUTHORIZER);
      options.put("super.users", String.join(";", superUsers(cluster, listeners)));
    }
    return options;
  }

  /**
   * Returns the principals of the Kafka nodes, and of the clients of listeners without
   * authentication.
   */
  static List<String> superUsers(String cluster, List<Listener> listeners) {
    String nodes = principalOf(cluster, true);
    boolean isOpen =
        listeners.stream().anyMatch(each -> each.authentication() == Authentication.NONE);
    return isOpen ? List.of(nodes, AuthorizerSettings.ANONYMOUS_PRINCIPAL) : List.of(nodes);
  }

  /**
   * Returns the principal of a user name, such as {@code User:CN=shop} with a client certificate.
   */
  public static String principalOf(String name, boolean hasCertificate) {
    return AuthorizerSettings.USER_PREFIX + (hasCertificate ? "CN=" : "") + name;
  }

  /** Appends the user's {@code config.providers} to the generated TLS provider. */
  static void mergeConfigProviders(Map<String, String> options, Map<String, String> config) {
    String own = config.get(CONFIG_PROVIDERS_PROPERTY);
    if (own != null) {
      options.put(CONFIG_PROVIDERS_PROPERTY, TLS_PROVIDER_NAME + "," + own);
    }
  }
}
