package io.github.kafkak3s.access;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.loopback.TokenIssuer;
import io.github.kafkak3s.manifests.provisioner.StateFile;
import io.github.kafkak3s.provision.Provision;
import io.github.kafkak3s.sequences.EmbeddedBroker;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;

/** A broker and a provisioner with a project's generated settings. Host names are not verified. */
final class ProjectBroker {
  private final Path root;
  private final String address;
  private final AccessProject project;
  private final EmbeddedBroker broker;

  ProjectBroker(Path root, String address, AccessProject project) {
    this.root = root;
    this.address = address;
    this.project = project;
    broker = new EmbeddedBroker(root.resolve("server.properties"));
  }

  void start() throws Exception {
    CaseFiles.replaceContents(root.resolve("etc/kafka-k3s-tls"), project.readSecret("nodes-tls"));
    broker.start(localize(config()));
  }

  void stop() throws ReflectiveOperationException {
    broker.stop();
  }

  String config() {
    return project.configMap("pool").get(project.clusterName() + "-pool-0.properties");
  }

  String provisionerConfig() {
    return project.configMap("provision").get("client.properties");
  }

  /** Applies the last commit with the passwords in the project's Secrets, and returns the log. */
  String provision(Set<Integer> expectedExitCodes) throws Exception {
    Path passwords = Files.createDirectories(root.resolve("passwords"));
    for (Map.Entry<String, Map<String, String>> user : project.secretsByUser().entrySet()) {
      Files.writeString(
          passwords.resolve(user.getKey()), user.getValue().getOrDefault("password", ""));
    }
    Path state =
        Files.writeString(root.resolve("state"), project.configMap("provision").get(StateFile.KEY));
    Path client =
        Files.writeString(root.resolve("client.properties"), localize(provisionerConfig()));
    List<String> arguments =
        new ArrayList<>(List.of("--apply", state.toString(), client.toString()));
    if (project.secretsByUser().values().stream()
        .anyMatch(secret -> secret.containsKey("password"))) {
      arguments.addAll(List.of(passwords.toString(), address + ":9095"));
    }
    ByteArrayOutputStream log = new ByteArrayOutputStream();
    int exitCode =
        Provision.run(arguments.toArray(String[]::new), new PrintStream(log, true, UTF_8));
    assertTrue(expectedExitCodes.contains(exitCode), () -> log.toString(UTF_8));
    return log.toString(UTF_8);
  }

  Properties load(String text) throws IOException {
    Properties properties = new Properties();
    properties.load(new StringReader(localize(text)));
    return properties;
  }

  private String localize(String properties) {
    return properties
            .replace("/etc/kafka-k3s", root + "/etc/kafka-k3s")
            .replace("/var/lib/kafka", root + "/data")
            .replace("${env:OAUTH_CLIENT_SECRET}", TokenIssuer.CLIENT_SECRET)
            .replace("://:", "://" + address + ":")
            .replaceAll("[\\w.-]+\\.bus\\.svc(\\.cluster\\.local)?", address)
        + "\nssl.endpoint.identification.algorithm=\n";
  }
}
