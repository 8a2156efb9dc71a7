package io.github.kafkak3s.mojo;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;

/**
 * Passes the broker addresses to a module's tests as properties.
 *
 * @param properties the project's properties; session properties are not used, because all modules
 *     of a parallel build share them
 * @param cluster a name that distinguishes this cluster from the module's other clusters; empty for
 *     the first cluster
 */
record TestProperties(Properties properties, String cluster) {
  /** The property with the bootstrap servers of the first cluster's first listener. */
  static final String BOOTSTRAP_SERVERS = "kafka-k3s.bootstrapServers";

  /** The property that holds the JVM arguments for Surefire and Failsafe. */
  static final String ARG_LINE = "argLine";

  /**
   * Returns the name of the property that holds the bootstrap servers of the first listener. The
   * property for a specific listener has the suffix {@code .<listener>}.
   */
  String bootstrapServersPropertyName() {
    return prefix() + "bootstrapServers";
  }

  /** Returns the name of the property that points to the directory of per-user client settings. */
  String usersPropertyName() {
    return prefix() + "users";
  }

  private String prefix() {
    return "kafka-k3s." + (cluster.isEmpty() ? "" : cluster + ".");
  }

  /**
   * Sets the {@code argLine} property to an empty string if it is unset. Otherwise, if a POM uses
   * {@code @{argLine}}, the JVM receives that placeholder literally, treats it as an argument file,
   * and fails.
   */
  void setArgLineIfAbsent() {
    properties.putIfAbsent(ARG_LINE, "");
  }

  /**
   * Publishes the bootstrap servers of each listener and the users directory, as project properties
   * and as system properties of the test JVM.
   */
  void publishConnectionProperties(Map<String, String> servers, Optional<Path> users) {
    Map<String, String> values = new LinkedHashMap<>();
    servers.forEach((listener, addresses) -> {
      values.putIfAbsent(bootstrapServersPropertyName(), addresses);
      values.put(bootstrapServersPropertyName() + "." + listener, addresses);
    });
    users.ifPresent(directory -> {
      values.put(usersPropertyName(), directory.toString());
      // Quarkus expects a comma-separated list of URIs, which a Windows path is not.
      values.put(
          usersPropertyName() + "Uri",
          directory.toUri().toASCIIString().replace(",", "%2C").replaceFirst("/$", ""));
    });
    StringBuilder arguments =
        new StringBuilder(properties.getProperty(ARG_LINE, "").strip());
    values.forEach((name, value) -> {
      properties.setProperty(name, value);
      arguments
          .append(arguments.isEmpty() ? "" : " ")
          .append(quoteIfNeeded("-D" + name + "=" + value));
    });
    properties.setProperty(ARG_LINE, arguments.toString());
  }

  /**
   * Quotes an argument if necessary. Surefire splits {@code argLine} like a shell, and paths may
   * contain spaces.
   */
  private static String quoteIfNeeded(String argument) {
    return argument.matches("[^\\s\"']*")
        ? argument
        : '"' + argument.replace("\"", "\"'\"'\"") + '"';
  }
}
