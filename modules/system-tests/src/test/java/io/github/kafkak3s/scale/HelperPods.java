package io.github.kafkak3s.scale;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.Classpath;
import io.github.kafkak3s.Executables;
import io.github.kafkak3s.compiler.SampleBundles;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.loopback.GeneratedCluster;
import io.github.kafkak3s.provision.Provision;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs the programs of a one-broker bundle on loopback, with the options of their containers. */
record HelperPods(GeneratedCluster cluster) {
  static final String BROKER = "kafka-0";

  MeasuredProcess startProvisioner() throws IOException {
    YamlNode container = container("provision");
    List<String> arguments = new ArrayList<>(List.of(
        Provision.class.getName(),
        "--watch=" + Files.createTempDirectory(cluster.machine().directory(), "pod")));
    arguments.addAll(container.textsAt("args"));
    return startJava(container, CaseFiles.runtimeJar("provision"), arguments);
  }

  /** Starts the plain client with the provisioner's JVM options and client config. */
  MeasuredProcess startPlainClient(List<String> command) throws IOException {
    List<String> arguments =
        new ArrayList<>(List.of(PlainClient.class.getName(), "/etc/kafka-k3s/client.properties"));
    arguments.addAll(command);
    return startJava(container("provision"), Classpath.locationOf(PlainClient.class), arguments);
  }

  /**
   * Starts the container {@code check}, {@code backup} or {@code restore} on a local repository.
   */
  MeasuredProcess startBackupProgram(String name, Path repository) throws IOException {
    String configMap = podSpec(name).textAt("volumes", "0", "configMap", "name");
    String settings = cluster.objectsOfKind("ConfigMap").stream()
        .filter(each -> each.textAt("metadata", "name").equals(configMap))
        .findFirst()
        .orElseThrow()
        .textAt("data", "backup.properties");
    Files.writeString(
        Path.of(localize("/etc/kafka-k3s/backup.properties")),
        settings + "\nrestic=" + Executables.find("restic").orElseThrow() + "\nrepository="
            + repository);
    List<String> arguments = new ArrayList<>(List.of("io.github.kafkak3s.backup.Main"));
    arguments.addAll(container(name).textsAt("args"));
    return startJava(container(name), CaseFiles.runtimeJar("backup"), arguments);
  }

  /** Starts the exporter on the broker's address. */
  MeasuredProcess startExporter(Path program) throws IOException {
    YamlNode container = container("exporter");
    String config = withAddresses(localize(container.textAt("env", "0", "value")));
    String password = Files.readString(Path.of(localize("/etc/kafka-k3s-passwords/exporter")));
    List<String> command = new ArrayList<>(List.of(program.toString()));
    command.addAll(container.textsAt("args"));
    return new MeasuredProcess(
        cluster.machine(), command, Map.of("CONFIG", config, "PASSWORD", password));
  }

  /** Replaces hosts with the broker's address, because only a JVM can use the test's hosts file. */
  String withAddresses(String text) {
    return text.replaceAll(
        "[\\w.-]+\\.svc(\\.cluster\\.local)?|0\\.0\\.0\\.0",
        cluster.node(BROKER).address());
  }

  /** Replaces the paths in a pod with local paths. */
  String localize(String text) throws IOException {
    return text.replace("/etc/kafka-", cluster.machine().directory() + "/etc/kafka-")
        .replace("/var/lib/kafka/", cluster.volumeDirectory(BROKER).getParent() + "/");
  }

  YamlNode container(String name) {
    return podSpec(name).itemsAt("containers").get(0);
  }

  private YamlNode podSpec(String container) {
    return Stream.of("Deployment", "Job", "CronJob")
        .flatMap(kind -> cluster.objectsOfKind(kind).stream())
        .map(object -> Objects.requireNonNullElse(object.at("spec", "jobTemplate"), object))
        .map(workload -> workload.at("spec", "template", "spec"))
        .filter(pod -> pod.textAt("containers", "0", "name").equals(container))
        .findFirst()
        .orElseThrow();
  }

  private MeasuredProcess startJava(YamlNode container, Path classes, List<String> arguments)
      throws IOException {
    Path scratch = Files.createTempDirectory(cluster.machine().directory(), "tmp");
    Map<String, String> environment = new HashMap<>();
    container.textsAt("command").stream()
        .filter(word -> word.matches("[A-Z_]+=.*"))
        .map(word -> word.split("=", 2))
        .forEach(variable -> environment.put(variable[0], variable[1]));
    environment.putAll(Map.of(
        "PATH", System.getenv("PATH"),
        "RESTIC_PASSWORD", "benchmark",
        "RESTIC_CACHE_DIR", scratch.resolve("restic").toString(),
        "JDK_JAVA_OPTIONS",
            environment.get("KAFKA_HEAP_OPTS") + " "
                + environment.get("KAFKA_JVM_PERFORMANCE_OPTS"),
        "CLASSPATH",
            Stream.concat(
                    Stream.of(classes),
                    Classpath.of("kafka-" + SampleBundles.RELEASE).jars().stream())
                .map(jar -> jar.toAbsolutePath().toString())
                .collect(Collectors.joining(":"))));
    List<String> command = new ArrayList<>(List.of(
        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "-Djdk.net.hosts.file=" + cluster.machine().directory().resolve("hosts"),
        "-Djava.io.tmpdir=" + scratch));
    for (String argument : arguments) {
      command.add(localize(argument));
    }
    return new MeasuredProcess(cluster.machine(), command, environment);
  }
}
