package io.github.kafkak3s.core.kafka;

import io.github.kafkak3s.core.yaml.JsonWriter;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * A client's connection settings, convertible to the formats of common clients. Certificates and
 * keys are inlined, so a client needs only one file.
 *
 * @param javaProperties the properties for Kafka's Java client
 */
public record ClientOptions(Map<String, String> javaProperties) {
  /** The Java client doubles this timeout after each failure, but librdkafka keeps it fixed. */
  public static final String CONNECTION_TIMEOUT = "socket.connection.setup.timeout.ms";

  private static final String BOOTSTRAP_SERVERS = "bootstrap.servers";
  private static final String JAAS_CONFIG = "sasl.jaas.config";

  /**
   * Maps Java client properties to their librdkafka names, if the names differ (see librdkafka's
   * CONFIGURATION.md). An empty name means that librdkafka has no equivalent.
   */
  private static final Map<String, String> LIBRDKAFKA_PROPERTY_NAMES = Map.of(
      CONNECTION_TIMEOUT,
      "",
      "ssl.truststore.type",
      "",
      "ssl.truststore.certificates",
      "ssl.ca.pem",
      "ssl.truststore.location",
      "ssl.ca.location",
      "ssl.keystore.type",
      "",
      "ssl.keystore.certificate.chain",
      "ssl.certificate.pem",
      "ssl.keystore.key",
      "ssl.key.pem",
      "sasl.login.callback.handler.class",
      "",
      "config.providers",
      "",
      "config.providers.env.class",
      "");

  /** The librdkafka equivalents of JAAS login module options. */
  private static final Map<String, String> LIBRDKAFKA_JAAS_OPTION_NAMES = Map.of(
      "username", "sasl.username",
      "password", "sasl.password",
      "clientId", "sasl.oauthbearer.client.id",
      "scope", "sasl.oauthbearer.scope",
      "ssl.truststore.certificates", "https.ca.pem");

  /** Matches a PEM block, which a JAAS config holds on one line. */
  private static final Pattern PEM =
      Pattern.compile("(-----BEGIN [A-Z ]+-----)([^-]+)(-----END [A-Z ]+-----)\\s*");

  /**
   * Matches Kafka's <code>${env:NAME}</code> syntax. Spring would misread it as a property named
   * {@code env} with a default value.
   */
  private static final Pattern ENV_REFERENCE = Pattern.compile("\\$\\{env:(\\w+)}");

  /** Returns {@code bootstrap.servers} as {@code host:port}. */
  public String bootstrapServers() {
    return javaProperties.get(BOOTSTRAP_SERVERS);
  }

  /** Returns the properties file for Kafka's Java client. */
  public String toJavaProperties() {
    return PropertiesText.serialize(javaProperties);
  }

  /**
   * Returns the properties file for Spring Boot. The bootstrap address is written as
   * {@code spring.kafka.bootstrap-servers}, because Spring's default for that key would override a
   * plain Kafka property.
   */
  public String toSpringProperties() {
    Map<String, String> options = new LinkedHashMap<>();
    javaProperties.forEach((name, value) -> options.put(
        name.equals(BOOTSTRAP_SERVERS)
            ? "spring.kafka.bootstrap-servers"
            : "spring.kafka.properties." + name,
        ENV_REFERENCE.matcher(value).replaceAll("\\${$1}")));
    // Spring Cloud Stream before 5.0.2 defaults to acks=1.
    options.putIfAbsent("spring.kafka.properties.acks", "all");
    return PropertiesText.serialize(options);
  }

  /** Returns the properties file for Quarkus, which adds it to the application's own settings. */
  public String toQuarkusProperties() {
    Map<String, String> options = new LinkedHashMap<>();
    // Escape Quarkus's expression syntax, so that Kafka gets passwords and its own references
    // intact.
    javaProperties.forEach(
        (name, value) -> options.put("kafka." + name, value.replace("$", "\\$")));
    // SmallRye's Kafka connector defaults to acks=1.
    options.putIfAbsent("kafka.acks", "all");
    return PropertiesText.serialize(options);
  }

  /**
   * Returns the JSON config for librdkafka, which the Python, .NET and Node.js clients use. Secrets
   * that the Java client reads from the environment are omitted.
   */
  public String toLibrdkafkaJson() {
    Map<String, Object> options = new LinkedHashMap<>();
    javaProperties.forEach((name, value) -> {
      if (name.equals(JAAS_CONFIG)) {
        options.putAll(jaasToLibrdkafkaOptions(value));
      } else if (name.equals("ssl.keystore.location")) {
        // A PEM keystore has the key and the certificate in one file, so both settings get its
        // path.
        options.put("ssl.certificate.location", value);
        options.put("ssl.key.location", value);
      } else if (!LIBRDKAFKA_PROPERTY_NAMES.getOrDefault(name, name).isEmpty()) {
        options.put(LIBRDKAFKA_PROPERTY_NAMES.getOrDefault(name, name), value);
      }
    });
    return JsonWriter.write(options);
  }

  private static Map<String, String> jaasToLibrdkafkaOptions(String text) {
    Map<String, String> options = new LinkedHashMap<>();
    ParsedJaasConfig.parsePropertyValue(text)
        .orElseThrow()
        .sections()
        .get(0)
        .modules()
        .get(0)
        .options()
        .forEach((name, value) -> {
          if (LIBRDKAFKA_JAAS_OPTION_NAMES.containsKey(name)) {
            options.put(LIBRDKAFKA_JAAS_OPTION_NAMES.get(name), wrapPemLines(value));
          }
        });
    if (options.containsKey(LIBRDKAFKA_JAAS_OPTION_NAMES.get("clientId"))) {
      options.put("sasl.oauthbearer.method", "oidc");
    }
    return options;
  }

  /** Wraps PEM blocks at 64 characters, as OpenSSL requires. */
  private static String wrapPemLines(String value) {
    return PEM.matcher(value)
        .replaceAll(found -> found.group(1)
            + "\n"
            + found.group(2).replaceAll("\\s+", "").replaceAll(".{1,64}", "$0\n")
            + found.group(3)
            + "\n");
  }

  /**
   * Returns all client files by their Secret key.
   *
   * @param listener the suffix for the file names; empty for the default listener
   */
  public Map<String, String> renderClientFiles(String listener) {
    String suffix = listener.isEmpty() ? "" : "-" + listener;
    Map<String, String> files = new LinkedHashMap<>();
    files.put("client" + suffix + ".properties", toJavaProperties());
    files.put("bootstrap" + suffix + ".servers", bootstrapServers());
    files.put("librdkafka" + suffix + ".json", toLibrdkafkaJson());
    files.put("spring" + suffix + ".properties", toSpringProperties());
    files.put("quarkus" + suffix + ".properties", toQuarkusProperties());
    return files;
  }
}
