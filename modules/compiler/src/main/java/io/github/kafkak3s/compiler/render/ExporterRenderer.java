package io.github.kafkak3s.compiler.render;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarSource;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.SecretKeySelector;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.Exposure;
import io.github.kafkak3s.compiler.cluster.Listener;
import io.github.kafkak3s.compiler.cluster.Metrics;
import io.github.kafkak3s.compiler.cluster.Pool;
import io.github.kafkak3s.compiler.cluster.SecurityOptions;
import io.github.kafkak3s.compiler.cluster.User;
import io.github.kafkak3s.compiler.spec.Located;
import io.github.kafkak3s.compiler.spec.PodSpecFields;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Renders the metrics exporter: an OpenTelemetry Collector that queries partition and consumer
 * group state and serves it to Prometheus.
 */
public final class ExporterRenderer {
  /** The conventional port of Kafka exporters. */
  static final int PORT = 9308;

  private static final String NAME = "exporter";
  private static final String CONFIG_ENV_VAR = "CONFIG";
  private static final String PASSWORD_ENV_VAR = "PASSWORD";
  private static final String FEATURE_GATES =
      "--feature-gates=-receiver.kafkametricsreceiver.UseFranzGo";

  /**
   * The OpenTelemetry Collector config. Metrics expire after 2.5 collection intervals, and client
   * metadata is refreshed every 30 s instead of every 10 minutes, so that stale values do not hide
   * a lost broker. Retries are disabled, because they take 5 s per offline partition.
   */
  private static final String COLLECTOR_CONFIG_TEMPLATE = """
      exporters:
        prometheus:
          endpoint: 0.0.0.0:%s
          const_labels: {kafka_cluster: %s}
          metric_expiration: 75s
          without_scope_info: true
          translation_strategy: UnderscoreEscapingWithoutSuffixes%s
      service:
        telemetry: {metrics: {level: none}}
        pipelines: {metrics: {receivers: [%s], exporters: [prometheus]}}
      receivers:
        kafkametrics:
          brokers: [%s]
          topic_match: .*
          scrapers: [brokers, topics, consumers]
          collection_interval: 30s
          initial_delay: 0s
          metadata: {refresh_interval: 30s, retry: {max: 0}}
      """;

  private static final String SASL_CONFIG_TEMPLATE = """
          auth:
            sasl: {version: 1, mechanism: SCRAM-SHA-512, username: %s, password: "${env:%s}"}
      """;

  /**
   * The config of the Collector receiver that reports when the brokers' certificates expire. It
   * checks the certificates that the brokers actually serve, which can differ from the certificate
   * in the Secret.
   */
  private static final String TLS_CHECK_RECEIVER = """
        tlscheck:
          targets: [%s]
          collection_interval: 60s
          initial_delay: 0s
      """;

  /**
   * The Collector setting that labels each certificate metric with the broker's address. All
   * brokers share one certificate, so their metrics would otherwise be indistinguishable.
   */
  public static final String BROKER_LABEL_SETTING =
      "\n    resource_to_telemetry_conversion: {enabled: true}";

  private ExporterRenderer() {}

  public static String deploymentName(Cluster cluster) {
    return cluster.name() + "-" + NAME;
  }

  /** Returns the value of the {@code kafka_cluster} label on every metric. */
  static String clusterLabelValue(Cluster cluster) {
    return cluster.namespace() + "/" + cluster.name();
  }

  static Deployment render(Cluster cluster, Metrics metrics) {
    PodSpec running = PodTemplateRenderer.createRestrictedPodSpec(cluster);
    Map<String, Located<Object>> fields =
        new LinkedHashMap<>(PodSpecFields.provisionerSchedulingFields(cluster.spec()));
    // The exporter has its own image, so it need not stay on the brokers' Kubernetes nodes.
    fields.keySet().retainAll(List.of(SchedulingRenderer.TOLERATIONS));
    fields.putAll(metrics.spec().podFields());
    SchedulingRenderer.applyPodFields(fields, running);
    running.setContainers(List.of(renderContainer(cluster, metrics)));
    running.setVolumes(Volumes.exporterVolumes(cluster));
    return PodTemplateRenderer.renderHelperDeployment(
        cluster,
        deploymentName(cluster),
        Labels.EXPORTER_LABEL,
        Annotations.prometheusScrapeAnnotations(metrics, PORT),
        running);
  }

  private static Container renderContainer(Cluster cluster, Metrics metrics) {
    Listener listener = cluster.mostSecureListener(Listener.Purpose.CLIENTS);
    Container container =
        Containers.createRestrictedContainer(NAME, metrics.exporterImage().orElseThrow(), cluster);
    container.setArgs(List.of("--config=env:" + CONFIG_ENV_VAR, FEATURE_GATES));
    List<EnvVar> variables = new ArrayList<>();
    variables.add(new EnvVar(CONFIG_ENV_VAR, renderCollectorConfig(cluster, listener), null));
    if (listener.requiresPassword()) {
      variables.add(passwordEnvVar(User.secretName(cluster.name(), Metrics.EXPORTER_USER)));
    }
    container.setEnv(variables);
    container.setPorts(List.of(Containers.createPort(Metrics.PORT_NAME, PORT)));
    container.setReadinessProbe(Probes.tcpProbe(Metrics.PORT_NAME, 10, 5, 3));
    container.setLivenessProbe(Probes.tcpProbe(Metrics.PORT_NAME, 10, 5, 6));
    container.setResources(Containers.createResourceRequirements(
        Map.of("cpu", "20m", "memory", "128Mi"),
        Pool.helperLimits(cluster.pools(), "500m", "256Mi")));
    container.setVolumeMounts(Volumes.exporterMounts(cluster));
    return container;
  }

  private static String renderCollectorConfig(Cluster cluster, Listener listener) {
    boolean checksCertificates = listener.isEncrypted();
    String receivers = checksCertificates ? "kafkametrics, tlscheck" : "kafkametrics";
    StringBuilder text = new StringBuilder(COLLECTOR_CONFIG_TEMPLATE.formatted(
        PORT,
        clusterLabelValue(cluster),
        checksCertificates ? BROKER_LABEL_SETTING : "",
        receivers,
        ProvisionState.clientBootstrapServers(cluster)));
    if (listener.isEncrypted()) {
      text.append("    tls:\n");
      appendTlsFileSetting(text, "ca_file", "ca.crt");
    }
    if (listener.requiresCertificate()) {
      appendTlsFileSetting(text, "cert_file", "tls.crt");
      appendTlsFileSetting(text, "key_file", "tls.key");
      text.append("      reload_interval: 1m\n");
    } else if (listener.requiresPassword()) {
      text.append(SASL_CONFIG_TEMPLATE.formatted(Metrics.EXPORTER_USER, PASSWORD_ENV_VAR));
    }
    if (checksCertificates) {
      text.append(TLS_CHECK_RECEIVER.formatted(tlsCheckTargets(cluster, listener)));
    }
    return text.toString();
  }

  /**
   * Returns one listener of each broker for the cluster's certificate, and every listener with its
   * own.
   */
  private static String tlsCheckTargets(Cluster cluster, Listener clients) {
    Stream<Listener> others = cluster.listeners().stream()
        .filter(listener -> listener.exposure().flatMap(Exposure::certificate).isPresent());
    return Stream.concat(Stream.of(clients), others)
        .flatMap(listener -> cluster.brokers().stream()
            .map(broker -> "{endpoint: \"" + broker.host() + ":" + listener.port() + "\"}"))
        .collect(Collectors.joining(", "));
  }

  private static void appendTlsFileSetting(StringBuilder text, String option, String name) {
    text.append("      %s: %s/%s\n".formatted(option, SecurityOptions.TLS_PATH, name));
  }

  private static EnvVar passwordEnvVar(String secret) {
    SecretKeySelector key = new SecretKeySelector();
    key.setName(secret);
    key.setKey("password");
    EnvVarSource source = new EnvVarSource();
    source.setSecretKeyRef(key);
    return new EnvVar(PASSWORD_ENV_VAR, null, source);
  }
}
