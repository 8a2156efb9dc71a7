package io.github.kafkak3s.manifests.nodes;

import io.github.kafkak3s.manifests.start.EnvVariable;
import io.github.kafkak3s.manifests.start.Environment;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A file that is named by an environment variable and that Kafka needs in order to start. This is
 * either the JVM's JAAS file, or a file in {@code /etc/kafka/secrets} that the {@code configure}
 * script of apache/kafka and cp-kafka requires for SSL listeners.
 *
 * @param path the expected path of the file
 * @param variable the variable that names the file
 */
public record RequiredFile(String path, EnvVariable variable) {
  private static final String JAAS_CONFIG_FLAG = "-Djava.security.auth.login.config=";
  private static final String SECRETS_DIRECTORY = "/etc/kafka/secrets/";
  private static final List<String> KEYSTORE_VARIABLES =
      List.of("KEYSTORE_FILENAME", "KEYSTORE_CREDENTIALS", "KEY_CREDENTIALS");
  private static final List<String> TRUSTSTORE_VARIABLES =
      List.of("TRUSTSTORE_FILENAME", "TRUSTSTORE_CREDENTIALS");

  /** Returns the files that a node requires, or an empty list if its image is unknown. */
  public static List<RequiredFile> findAllFor(KafkaNode node) {
    List<RequiredFile> files = new ArrayList<>();
    if (node.image().mapsAllKafkaVariables()) {
      jaasFile(node).ifPresent(files::add);
      if (node.isStartedByImageEntrypoint()) {
        addSslStoreFiles(node.environment(), files);
      }
    }
    return List.copyOf(files);
  }

  /**
   * Returns the JAAS file that a node requires. Returns empty if it needs none or its image is
   * unknown.
   */
  static Optional<RequiredFile> jaasFile(KafkaNode node) {
    boolean isKnown = node.image().mapsAllKafkaVariables();
    Optional<EnvVariable> options = node.environment().get("KAFKA_OPTS");
    String text = options.flatMap(EnvVariable::value).orElse("");
    int at = text.lastIndexOf(JAAS_CONFIG_FLAG);
    if (isKnown && at >= 0 && node.listeners().stream().anyMatch(NodeListener::isSasl)) {
      String path = text.substring(at + JAAS_CONFIG_FLAG.length()).split("\\s", 2)[0];
      if (path.startsWith("/") && path.indexOf('"') < 0 && path.indexOf('\'') < 0) {
        return Optional.of(new RequiredFile(path, options.get()));
      }
    }
    return Optional.empty();
  }

  private static void addSslStoreFiles(Environment environment, List<RequiredFile> files) {
    boolean isSsl =
        environment.knownValue("KAFKA_ADVERTISED_LISTENERS").orElse("").contains("SSL://");
    if (!isSsl || !environment.isDefinitelyUnset("KAFKA_SSL_KEYSTORE_LOCATION")) {
      return;
    }
    List<String> names = new ArrayList<>(KEYSTORE_VARIABLES);
    String asked = environment.knownValue("KAFKA_SSL_CLIENT_AUTH").orElse("");
    if (asked.equals("required") || asked.equals("requested")) {
      names.addAll(TRUSTSTORE_VARIABLES);
    }
    for (String name : names) {
      Optional<EnvVariable> variable = environment.get("KAFKA_SSL_" + name);
      String file = variable.flatMap(EnvVariable::value).orElse("");
      if (!file.isEmpty() && !variable.get().isSecret()) {
        files.add(new RequiredFile(SECRETS_DIRECTORY + file, variable.get()));
      }
    }
  }
}
