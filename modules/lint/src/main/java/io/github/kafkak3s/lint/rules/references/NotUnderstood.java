package io.github.kafkak3s.lint.rules.references;

import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.kubernetes.ApiGroups;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.lint.LintRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.lint.proof.Proof;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.files.SopsDetector;
import io.github.kafkak3s.manifests.kustomize.FileNames;
import io.github.kafkak3s.manifests.objects.GitOpsDeployer;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.UnresolvedConstruct;
import io.github.kafkak3s.manifests.objects.Workload;
import io.github.kafkak3s.manifests.strimzi.StrimziCluster;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** KK1015: reports each part of the bundle that the rules cannot check. */
public final class NotUnderstood implements LintRule {
  private static final String KAFKA = "kafka";

  /** Matches the names of programs that are installed next to Kafka but run no broker. */
  private static final Pattern COMPANION = Pattern.compile(
      "(?i)(?<![a-z])(k?operator|crds?|ui|console|exporter|connect|bridge|registry|cleaner|eventing)(?![a-z])");

  private static final String LINT_BUILD_OUTPUT_HELP =
      "run the lint goal on the output of kubectl kustomize";

  /**
   * Reports the parts of the bundle that cannot be checked. A finding is a warning if an entire
   * broker cannot be checked.
   */
  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    Map<String, Map<String, K8sObject>> unseen = new LinkedHashMap<>();
    Set<SourceLocation> reported = new HashSet<>();
    Set<K8sObject> unchecked = UncheckedBrokerCheck.report(bundle, reporter, reported);
    for (K8sObject object : bundle.set().ownObjects()) {
      if (OperatorCreatedObjects.mayCreatePods(object, bundle) && !unchecked.contains(object)) {
        reported.add(object.location());
        unseen
            .computeIfAbsent(object.group(), group -> new LinkedHashMap<>())
            .putIfAbsent(object.kind(), object);
      }
    }
    reported.addAll(reportUncheckedBrokers(bundle, reporter));
    reportUnevaluatedDeployers(bundle, reporter);
    for (UnresolvedConstruct unknown : bundle.unresolvedConstructs()) {
      if (reported.add(unknown.location())) {
        reportUnresolved(unknown, reporter);
      }
    }
    for (UnresolvedConstruct unknown : Proof.findUnresolvedValues(bundle)) {
      if (!reported.contains(unknown.location())) {
        reportUnresolved(unknown, reporter);
      }
    }
    unseen.forEach((group, kinds) -> reportCustomResources(group, kinds, reporter));
    for (YamlNode stray : bundle.set().otherDocuments()) {
      if (NotAManifest.isHelmChartFile(stray)) {
        reporter
            .at(stray.location(), "this file contains the values of a Helm chart, not a manifest")
            .consequence("lint does not check the manifests that the chart renders")
            .help("run the lint goal on the output of helm template");
      } else if (SopsDetector.isFullyEncrypted(stray)) {
        reporter
            .at(
                stray.location(),
                "SOPS has encrypted the whole object, including its kind and name")
            .consequence(
                "lint stops reporting references to missing objects, because any of them could be this encrypted object")
            .help(
                "encrypt only the data, by setting encrypted_regex: ^(data|stringData)$ in the SOPS configuration");
      }
    }
  }

  /**
   * Reports the custom resources of one API group. The finding is a warning if an operator runs
   * Kafka from them.
   */
  private static void reportCustomResources(
      String group, Map<String, K8sObject> kinds, Reporter reporter) {
    if (group.equals(ApiGroups.KAFKA_YAML)) {
      reportKafkaYaml(kinds.values().iterator().next(), reporter);
      return;
    }
    if (group.equals(StrimziCluster.API_GROUP) && StrimziCoverage.appliesTo(reporter.bundle())) {
      StrimziCoverage.report(kinds.values().iterator().next(), reporter);
      return;
    }
    Reporter.FindingBuilder report = reporter
        .at(
            kinds.values().iterator().next().location(),
            "lint does not know the custom resource%s %s from the API group %s"
                .formatted(kinds.size() == 1 ? "" : "s", String.join(", ", kinds.keySet()), group))
        .consequence(
            "lint does not check the objects that an operator creates from custom resources")
        .help("if the operator creates objects for Kafka, review them yourself");
    if (kinds.containsKey("Kafka") || kinds.containsKey("KafkaCluster")) {
      report
          .severity(Severity.WARNING)
          .consequence(
              "lint does not check this Kafka cluster at all, because an operator creates its pods")
          .help("run the lint goal on the objects that the operator has created");
    }
  }

  /** Reports the settings of Flux and Argo CD, other than inline patches, that may change Kafka. */
  private static void reportUnevaluatedDeployers(ManifestModel bundle, Reporter reporter) {
    if (bundle.nodes().isEmpty() && bundle.strimziClusters().isEmpty()) {
      return;
    }
    for (GitOpsDeployer deployer : bundle.set().deployers()) {
      for (YamlMap.Entry setting : deployer.changes()) {
        if (!deployer.inlinePatches().equals(Optional.of(setting))) {
          reporter
              .at(
                  deployer.object(),
                  setting.keyLocation(),
                  "Kafka is checked without the changes that %s makes with %s"
                      .formatted(deployer.object().quotedName(), setting.name()))
              .severity(Severity.WARNING)
              .affectsKafka()
              .consequence(
                  "the manifests that are actually applied may have errors that lint does not see")
              .help(
                  bundle.hasGeneratedKafka()
                      ? "make these changes in kafka.yaml instead, for example with spec.patches"
                      : "move these changes to a kustomization.yaml, which lint evaluates");
        }
      }
    }
  }

  private static void reportKafkaYaml(K8sObject file, Reporter reporter) {
    Reporter.FindingBuilder finding = reporter
        .at(file.location(), "this file is the input of the generate goal, not a manifest")
        .consequence(
            "with the manifests parameter, lint checks only the files that are already generated")
        .help("to check this file, run the lint goal without the manifests parameter");
    if (reporter.bundle().set().isReadByKustomize(file.file())) {
      finding
          .severity(Severity.WARNING)
          .consequence(
              "the kustomization applies this file, which fails with \"no matches for kind\"")
          .help("list the generated directory in the kustomization instead");
    }
  }

  /**
   * Reports brokers that a kustomization adds or changes with a feature that lint does not support,
   * because lint cannot check the resulting manifests. Returns the source locations that were
   * reported.
   */
  private static Set<SourceLocation> reportUncheckedBrokers(
      ManifestModel bundle, Reporter reporter) {
    Set<SourceLocation> reported = new HashSet<>();
    for (Workload workload : bundle.kafkaWorkloads()) {
      UnresolvedConstruct change =
          bundle.set().kustomizeOutcome().unresolvedChanges().get(workload.object());
      if (change != null && reported.add(change.location())) {
        reportUnresolvedAsWarning(
            change,
            workload.object().quotedName() + " is checked without the kustomization's changes",
            "the manifest that is actually applied may have errors that lint does not see",
            reporter);
      }
    }
    List<K8sObject> lost = bundle.set().kustomizeOutcome().unmatchedPatches().stream()
        .filter(patch -> patch.node().at("spec", "template") != null && mentionsKafka(patch.node()))
        .filter(patch -> !COMPANION.matcher(patch.name()).find())
        .toList();
    for (var external : bundle.set().kustomizeOutcome().externalSources().entrySet()) {
      UnresolvedConstruct absent = external.getKey();
      if ((!lost.isEmpty() || mayInstallBrokers(external.getValue().name()))
          && reported.add(absent.location())) {
        String what = lost.isEmpty() ? "Kafka" : lost.get(0).quotedName();
        reportUnresolvedAsWarning(
            absent, what + " is not checked", "lint cannot check these brokers", reporter);
      }
    }
    return reported;
  }

  /**
   * Judges a URL or a chart name by the last path segment that names a program. For example, the
   * repository of an operator also has examples of Kafka clusters.
   */
  private static boolean mayInstallBrokers(String source) {
    return Stream.of(source.replaceFirst("\\?.*", "").split("/"))
        .filter(segment -> segment.contains(KAFKA) || COMPANION.matcher(segment).find())
        .reduce((earlier, later) -> later)
        .filter(segment -> !COMPANION.matcher(segment).find())
        .isPresent();
  }

  private static void reportUnresolvedAsWarning(
      UnresolvedConstruct unknown, String description, String consequence, Reporter reporter) {
    reporter
        .at(
            unknown.location(),
            "%s, because lint cannot analyze %s".formatted(description, unknown.description()))
        .severity(Severity.WARNING)
        .consequence(consequence)
        .help(LINT_BUILD_OUTPUT_HELP);
  }

  private static boolean mentionsKafka(YamlNode node) {
    return node.scalarsAt().stream().anyMatch(text -> text.text().contains(KAFKA));
  }

  private static void reportUnresolved(UnresolvedConstruct unknown, Reporter reporter) {
    Reporter.FindingBuilder report = reporter
        .at(unknown.workload(), unknown.location(), "lint cannot analyze " + unknown.description())
        .consequence(
            "lint skips the checks that need this information, so it may miss problems here");
    report.help(
        FileNames.isKustomization(unknown.location().file())
            ? LINT_BUILD_OUTPUT_HELP
            : "review this part of the manifests yourself");
  }
}
