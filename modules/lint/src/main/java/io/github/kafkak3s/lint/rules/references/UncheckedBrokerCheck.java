package io.github.kafkak3s.lint.rules.references;

import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.UnresolvedConstruct;
import io.github.kafkak3s.manifests.objects.Workload;
import io.github.kafkak3s.manifests.start.BrokerLookalike;
import io.github.kafkak3s.manifests.start.KafkaStartMethod;
import io.github.kafkak3s.manifests.start.ProcessLaunch;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reports brokers that lint cannot check, or whose replication it cannot check, as KK1015 warnings.
 */
final class UncheckedBrokerCheck {
  private static final String CONSEQUENCE = "lint cannot report errors in these brokers";
  private static final String START_HELP =
      "start Kafka with the image's entrypoint, or call kafka-server-start from a script that is part of the manifests";
  private static final List<String> REPLICATION_FACTORS =
      List.of("default.replication.factor", "offsets.topic.replication.factor");

  private UncheckedBrokerCheck() {}

  /**
   * Reports the unchecked brokers, and returns the objects that define them but have no Kafka node
   * in the model.
   *
   * @param reported receives the source locations that need no further finding
   */
  static Set<K8sObject> report(
      ManifestModel bundle, Reporter reporter, Set<SourceLocation> reported) {
    Set<K8sObject> objects = new HashSet<>();
    for (BrokerLookalike lookalike :
        BrokerLookalike.findAll(bundle.set(), bundle.kafkaWorkloads())) {
      objects.add(lookalike.object());
      reportLookalike(lookalike, reporter);
    }
    for (K8sObject object : bundle.set().ownObjects()) {
      if (installsKafkaChart(object)) {
        objects.add(object);
        reported.add(object.location());
        warn(
                object,
                object.location(),
                object.quotedName() + " installs Kafka from a Helm chart, which lint cannot render",
                reporter)
            .help("run the lint goal on the output of helm template");
      }
    }
    for (KafkaNode node : bundle.firstNodePerWorkload()) {
      reportIfStartIsUnknown(node, reporter, reported);
      reportIfReplicationIsUnknown(bundle, node, reporter, reported);
    }
    return objects;
  }

  private static void reportLookalike(BrokerLookalike lookalike, Reporter reporter) {
    K8sObject object = lookalike.object();
    Optional<Workload> workload = object.asWorkload().filter(each -> !each.isBatch());
    String reason = "lint cannot find the command that starts it";
    String help = START_HELP;
    if (workload.isEmpty()) {
      reason = "lint does not check brokers in a " + object.kind();
      help = "run Kafka in a StatefulSet";
    } else if (workload.get().replicas() == 0) {
      reason = "it has 0 replicas, so lint has no pod to check";
      help = "run the lint goal on a copy with the number of replicas that you deploy";
    } else if (lookalike.container().isSidecar()) {
      reason = "lint does not check brokers in init containers";
      help = "move the container from initContainers to containers";
    }
    warn(
            object,
            lookalike.container().location(),
            "%s appears to run Kafka, but %s".formatted(object.quotedName(), reason),
            reporter)
        .help(help);
  }

  /**
   * Reports a node whose command replaces the entrypoint of a known image and cannot be analyzed.
   * None of its settings are known. The settings of a custom image are instead inferred from its
   * environment variables.
   */
  private static void reportIfStartIsUnknown(
      KafkaNode node, Reporter reporter, Set<SourceLocation> reported) {
    if (node.startMethod().mechanism() != KafkaStartMethod.Mechanism.UNKNOWN
        || !node.image().hasKnownEntrypoint()
        || !node.declaredConfig().allProperties().isEmpty()) {
      return;
    }
    List<UnresolvedConstruct> gaps = node.resolvedPod().mainLaunch().unresolved();
    if (gaps.isEmpty() && node.resolvedPod().mainLaunch().kind() == ProcessLaunch.Kind.UNKNOWN) {
      // The script exits before it starts Kafka, which KK7024 reports.
      return;
    }
    UnresolvedConstruct gap = gaps.isEmpty()
        ? new UnresolvedConstruct(node.startMethod().location(), "how this command starts Kafka")
        : gaps.get(0);
    if (reported.add(gap.location())) {
      warn(
              node.workload().object(),
              gap.location(),
              "the Kafka settings of %s are not checked, because lint cannot analyze %s"
                  .formatted(node.workload().quotedName(), gap.description()),
              reporter)
          .help(START_HELP);
    }
  }

  /**
   * Reports a broker of a larger cluster whose replication factors come from an unknown image, or
   * from a properties file that is not in the manifests.
   */
  private static void reportIfReplicationIsUnknown(
      ManifestModel bundle, KafkaNode node, Reporter reporter, Set<SourceLocation> reported) {
    long brokers = bundle.clusterOf(node).stream()
        .flatMap(cluster -> cluster.nodes().stream())
        .filter(each -> !each.isDedicatedController())
        .count();
    List<String> unknown = REPLICATION_FACTORS.stream()
        .filter(factor -> node.declaredConfig().value(factor).isEmpty())
        .toList();
    if (brokers < 2 || node.isDedicatedController() || unknown.isEmpty()) {
      return;
    }
    SourceLocation start = node.startMethod().location();
    Optional<UnresolvedConstruct> gap = bundle.unresolvedConstructs().stream()
        .filter(each -> each.location().equals(start))
        .findFirst();
    if (gap.isPresent() && !node.isStartedByImageEntrypoint() && reported.add(start)) {
      warn(
              node.workload().object(),
              start,
              "the replication of %s is not checked, because lint cannot analyze %s"
                  .formatted(node.workload().quotedName(), gap.get().description()),
              reporter)
          .consequence(
              "topics may have a single replica, and then lose their records with one disk")
          .help(replicationHelp(node, unknown, Math.min(brokers, 3)));
    }
  }

  private static String replicationHelp(KafkaNode node, List<String> factors, long replicas) {
    if (node.startMethod().mechanism() == KafkaStartMethod.Mechanism.COMMAND) {
      return factors.stream()
          .map(factor -> "--override " + factor + "=" + replicas)
          .collect(Collectors.joining(" ", "append these arguments to the start command: ", ""));
    }
    return "set %s to %s, with the environment variables that the image reads"
        .formatted(Texts.joinWithAnd(factors), replicas);
  }

  /** Returns whether an object makes Flux, Argo CD or the Helm controller of K3s install Kafka. */
  private static boolean installsKafkaChart(K8sObject object) {
    YamlMap node = object.node();
    Stream<String> charts = switch (object.kind()) {
      case "HelmChart" -> Stream.of(node.textAt("spec", "chart"));
      case "HelmRelease" ->
        Stream.of(
            node.textAt("spec", "chart", "spec", "chart"), node.textAt("spec", "chartRef", "name"));
      case "Application" ->
        Stream.concat(
            Stream.of(node.textAt("spec", "source", "chart")),
            node.itemsAt("spec", "sources").stream().map(source -> source.textAt("chart")));
      default -> Stream.empty();
    };
    return charts.anyMatch(chart -> chart.matches("(.*/)?(cp-)?kafka(-kraft|-[0-9].*)?"));
  }

  private static Reporter.FindingBuilder warn(
      K8sObject object, SourceLocation location, String message, Reporter reporter) {
    return reporter
        .at(object, location, message)
        .severity(Severity.WARNING)
        .consequence(CONSEQUENCE)
        .affectsKafka();
  }
}
