package io.github.kafkak3s.compiler.render;

import io.github.kafkak3s.brokers.local.FreePorts;
import io.github.kafkak3s.brokers.local.LocalCluster;
import io.github.kafkak3s.brokers.local.UserClient;
import io.github.kafkak3s.compiler.Manifest;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlScalar;
import io.github.kafkak3s.core.yaml.YamlTrees;
import io.github.kafkak3s.core.yaml.YamlWriter;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs the real exporter against local brokers, and a real Prometheus with the generated alerts.
 * Alert durations are scaled so that one minute takes {@value #SECONDS_PER_MINUTE} seconds.
 */
final class MonitoringFixture implements AutoCloseable {
  /** The directory that contains the {@code otelcol-contrib} and {@code prometheus} binaries. */
  static final Path BINARIES_DIRECTORY =
      Path.of(System.getProperty("kafka-k3s.metrics", "programs"));

  /** The number of seconds that replaces each minute in the alert rules. */
  static final int SECONDS_PER_MINUTE = 3;

  private static final String USER = "exporter";
  private static final Pattern DURATION_IN_MINUTES = Pattern.compile("\\b([0-9]+)m\\b");
  private static final Pattern PASSWORD = Pattern.compile("password=\"([^\"]*)\"");
  private static final long TIMEOUT_SECONDS = 180;

  /**
   * The alerts that keep firing until the end of the test. The certificate alert is among them
   * because the test certificates expire within a day, and the provisioner's alert because
   * kube-state-metrics does not run. The brokers run without the agent that serves the usage
   * metrics.
   */
  private static final String PERSISTENT_ALERTS =
      "KafkaGroupFallsBehind|KafkaCertificateExpires|KafkaChangeNotApplied|KafkaUsageNotMonitored";

  private static final String PROMETHEUS_CONFIG = """
      global: {scrape_interval: 2s, evaluation_interval: 2s}
      rule_files: [alerts.yaml, history.yaml]
      scrape_configs: [{job_name: kafka, static_configs: [{targets: ["127.0.0.1:%d"]}]}]
      """;

  /**
   * Simulates the series of an earlier exporter pod, which saw the certificate with 90 days left.
   * The certificate alert estimates the lifetime from that history.
   */
  private static final String CERTIFICATE_HISTORY = """
      groups:
        - name: history
          rules:
            - record: tlscheck_time_left
              expr: group by (kafka_cluster) (kafka_brokers) * 90 * 86400
      """;

  private final HttpClient http = HttpClient.newHttpClient();
  private final Process exporter;
  private final Process prometheus;
  private final List<String> fired = new ArrayList<>();
  private String cause;
  private long begin;
  private final int exporterPort = FreePorts.reserve();
  private final int prometheusPort = FreePorts.reserve();

  /**
   * Starts the exporter and Prometheus, configured from the bundle's Deployment and PrometheusRule.
   */
  MonitoringFixture(LocalCluster cluster, Path bundle, Path directory) throws Exception {
    Properties options = UserClient.of(
            cluster.userConfigDirectory().orElseThrow().resolve(USER + ".properties"))
        .options();
    Path authority = Files.writeString(
        directory.resolve("ca.crt"), options.getProperty("ssl.truststore.certificates"));
    String password = PASSWORD
        .matcher(options.getProperty("sasl.jaas.config"))
        .results()
        .map(found -> found.group(1))
        .findFirst()
        .orElseThrow();
    YamlNode container = findObjectOfKind(bundle, "Deployment")
        .itemsAt("spec", "template", "spec", "containers")
        .get(0);
    String servers = options.getProperty("bootstrap.servers");
    String targets = Stream.of(servers.split(","))
        .map(server -> "{endpoint: \"" + server + "\"}")
        .collect(Collectors.joining(", "));
    String configuration = container
        .itemsAt("env")
        .get(0)
        .textAt("value")
        .replaceAll("brokers: .*", "brokers: [" + servers + "]")
        .replaceAll("ca_file: .*", "ca_file: " + authority)
        .replaceAll("endpoint: .*", "endpoint: 127.0.0.1:" + exporterPort)
        .replaceAll("targets: .*", "targets: [" + targets + "]")
        .replaceAll(": [36]0s", ": 2s")
        .replace(": 75s", ": 10s");
    exporter = startProcess(
        directory.resolve("exporter.log"),
        Map.of("CONFIG", configuration, "PASSWORD", password),
        "otelcol-contrib",
        container.scalarsAt("args").stream().map(YamlScalar::text).toList());
    String alerts = YamlWriter.write(
        YamlTrees.toSortedTree(findObjectOfKind(bundle, "PrometheusRule").at("spec")));
    Files.writeString(
        directory.resolve("alerts.yaml"),
        DURATION_IN_MINUTES
            .matcher(alerts)
            .replaceAll(found -> SECONDS_PER_MINUTE * Integer.parseInt(found.group(1)) + "s"));
    Files.writeString(directory.resolve("history.yaml"), CERTIFICATE_HISTORY);
    Files.writeString(
        directory.resolve("prometheus.yaml"), PROMETHEUS_CONFIG.formatted(exporterPort));
    prometheus = startProcess(
        directory.resolve("prometheus.log"),
        Map.of(),
        "prometheus",
        List.of(
            "--config.file=" + directory.resolve("prometheus.yaml"),
            "--storage.tsdb.path=" + directory.resolve("prometheus"),
            "--web.listen-address=127.0.0.1:" + prometheusPort));
    Runtime.getRuntime().addShutdownHook(new Thread(this::close));
  }

  private static YamlNode findObjectOfKind(Path bundle, String kind) throws IOException {
    return Manifest.readAll(bundle).stream()
        .filter(manifest -> manifest.hasKind(kind))
        .findFirst()
        .orElseThrow()
        .root();
  }

  private static Process startProcess(
      Path log, Map<String, String> environment, String program, List<String> arguments)
      throws IOException {
    List<String> command = new ArrayList<>(arguments);
    command.add(0, BINARIES_DIRECTORY.resolve(program).toAbsolutePath().toString());
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.environment().putAll(environment);
    return builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
  }

  /** Returns the exporter's version string, such as {@code otelcol-contrib version 0.146.0}. */
  static String exporterVersion() throws IOException {
    Process version = new ProcessBuilder(
            BINARIES_DIRECTORY.resolve("otelcol-contrib").toString(), "--version")
        .start();
    return new String(version.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
  }

  /** Returns the exporter's current metrics, or an empty string if it does not respond. */
  String scrape() throws InterruptedException {
    return httpGet(exporterPort, "/metrics");
  }

  /**
   * Returns the JSON result of a PromQL query, or an empty string if Prometheus does not respond.
   */
  String query(String expression) throws InterruptedException {
    return httpGet(
        prometheusPort,
        "/api/v1/query?query=" + URLEncoder.encode(expression, StandardCharsets.UTF_8));
  }

  private String httpGet(int port, String path) throws InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path)).build();
    try {
      return http.send(request, BodyHandlers.ofString()).body();
    } catch (IOException e) {
      return "";
    }
  }

  void awaitQueryResult(String expression) throws InterruptedException {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
    while (!query(expression).contains("\"value\"")) {
      if (System.nanoTime() > end) {
        throw new AssertionError("not in time: " + expression + "\n" + scrape());
      }
      Thread.sleep(200);
    }
  }

  /**
   * Begins a new failure scenario. Waits for temporary alerts to clear, then records the
   * description of the failure and starts the timer that {@link #awaitAlert} reads.
   */
  void beginFailure(String description) throws InterruptedException {
    awaitQueryResult(
        "absent(ALERTS{alertstate=\"firing\",alertname!~\"" + PERSISTENT_ALERTS + "\"})");
    cause = description;
    begin = System.nanoTime();
  }

  void awaitAlert(String name) throws InterruptedException {
    String firing = "ALERTS{alertstate=\"firing\",alertname=\"" + name + "\"}";
    awaitQueryResult(firing);
    long seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - begin);
    fired.add(cause + " | " + name + " | " + seconds + " s");
  }

  /** Returns one line per awaited alert, with its cause and the time it took to fire. */
  String firedAlertsReport() {
    return String.join("\n", fired);
  }

  void killExporter() {
    exporter.destroyForcibly();
  }

  @Override
  public void close() {
    exporter.destroyForcibly();
    prometheus.destroyForcibly();
  }
}
