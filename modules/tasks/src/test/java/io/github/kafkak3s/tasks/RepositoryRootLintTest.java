package io.github.kafkak3s.tasks;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.compiler.KafkaCompiler;
import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.lint.Baseline;
import io.github.kafkak3s.lint.LintSettings;
import io.github.kafkak3s.lint.RegisteredRule;
import io.github.kafkak3s.manifests.bundle.Bundle;
import io.github.kafkak3s.manifests.files.ManifestSource;
import io.github.kafkak3s.tasks.lint.BundleLinter;
import io.github.kafkak3s.tasks.lint.LintMode;
import io.github.kafkak3s.tasks.lint.LintOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Lints generated bundles from the root of their repository, without the facts of kafka.yaml. */
class RepositoryRootLintTest {
  private static final String SMALL_LIMIT = """
      patches: [{target: {kind: StatefulSet}, patch: '- {op: add, path: /spec/template/spec/containers/0/resources, value: {limits: {memory: 256Mi}}}'}]""";
  private static final String FLUX = """
      apiVersion: kustomize.toolkit.fluxcd.io/v1
      kind: Kustomization
      metadata: {name: %s, namespace: flux-system}
      spec: {path: %s, deletionPolicy: Orphan, sourceRef: {kind: GitRepository, name: platform}, %s}
      ---
      """;
  private static final String ARGO_CD = """
      apiVersion: argoproj.io/v1alpha1
      kind: %s
      metadata: {name: kafka, namespace: argocd}
      spec: %s
      """;

  @TempDir
  Path root;

  private static Compilation generate(Path source, Path root) throws IOException {
    Compilation compilation = KafkaCompiler.compile(
            source, source.resolve("kafka.yaml"), new Findings())
        .orElseThrow();
    for (Bundle bundle : compilation.bundles()) {
      CaseFiles.replaceContents(
          Files.createDirectories(root.resolve("deploy/" + bundle.directory())), bundle.files());
    }
    return compilation;
  }

  /** Returns the errors and warnings. */
  private static List<Finding> lint(Path root) {
    LintOptions options = new LintOptions(
        Optional.empty(), Optional.empty(), Optional.empty(), false, List.of(), root, "", false);
    BundleLinter linter =
        new BundleLinter(options, RegisteredRule.all(), Baseline.empty(), LintMode.REPORT);
    LintSettings settings =
        linter.lintExistingManifests(ManifestSource.findBundles(root, "", new Findings()));
    return linter.lintRun().finish(settings).findings().stream()
        .filter(finding -> finding.severity() != Severity.INFO)
        .toList();
  }

  @TestFactory
  Stream<DynamicTest> reportsNothingBeyondTheLintOfKafkaYaml() throws IOException {
    return CaseFiles.cases("bundles").stream()
        .map(source -> DynamicTest.dynamicTest(source.getFileName().toString(), () -> {
          Path repository = root.resolve(source.getFileName());
          String expected =
              generate(source, repository).text() + Files.readString(source.resolve("lint.txt"));
          // A rule that kafka.yaml names is suppressed there, so its finding is true.
          assertEquals(
              List.of(),
              lint(repository).stream()
                  .filter(finding -> !expected.contains(finding.rule().id())
                      && !expected.contains(finding.rule().slug()))
                  .toList());
        }));
  }

  private static String flux(String settings) {
    return FLUX.formatted("kafka", "./deploy/kafka", settings);
  }

  private static String source(String settings) {
    return "{source: {repoURL: git, path: deploy/kafka, %s}}".formatted(settings);
  }

  static Stream<Arguments> deployers() {
    String merge =
        "patches: [{patch: '{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: kafka, namespace: kafka}, spec: {%s}}'}]";
    String parent =
        "patches: [{target: {kind: Kustomization, name: kafka}, patch: \"{kind: Kustomization, metadata: {name: any}, spec: {%s}}\"}]";
    String kustomize = source("kustomize: {" + SMALL_LIMIT + "}");
    return Stream.of(
        Arguments.of("", flux("patches: []")),
        Arguments.of("", flux(merge.formatted("minReadySeconds: 60"))),
        Arguments.of("", flux(SMALL_LIMIT.replace("StatefulSet", "HelmRelease"))),
        Arguments.of("", FLUX.formatted("other", "./deploy/other", SMALL_LIMIT)),
        Arguments.of("KK7010", flux(SMALL_LIMIT)),
        Arguments.of("KK7010", flux(SMALL_LIMIT) + FLUX.formatted("staging", "./deploy", "")),
        Arguments.of(
            "KK7010", flux("") + FLUX.formatted("apps", "./apps", parent.formatted(SMALL_LIMIT))),
        Arguments.of("KK7010", ARGO_CD.formatted("Application", kustomize)),
        Arguments.of("KK2102 KK3006", flux(merge.formatted("replicas: 1"))),
        Arguments.of("KK1015 KK9005", flux(SMALL_LIMIT.replace("containers/0", "containers/7"))),
        Arguments.of("KK9005", flux("patches: [{patch: 'a: [b'}]")),
        Arguments.of("KK1015", flux(SMALL_LIMIT.replace("256Mi", "${MEMORY}"))),
        Arguments.of("KK9015", flux("images: [{name: apache/kafka, newTag: 4.0.0}]")),
        Arguments.of("KK1015", flux("components: [../small]")),
        Arguments.of("KK1015", flux("patches: [{path: small.yaml}]")),
        Arguments.of(
            "KK1015", ARGO_CD.formatted("Application", source("plugin: {name: envsubst}"))),
        Arguments.of(
            "KK1015",
            ARGO_CD.formatted("ApplicationSet", "{template: {spec: " + kustomize + "}}")));
  }

  @ParameterizedTest
  @MethodSource("deployers")
  void evaluatesOrReportsTheChangesOfFluxAndArgoCd(String rules, String deployers)
      throws IOException {
    generate(CaseFiles.groupDirectory("bundles").resolve("smallest"), root);
    List<String> usual = lint(root).stream().map(finding -> finding.rule().id()).toList();
    Files.writeString(Files.createDirectory(root.resolve("apps")).resolve("kafka.yaml"), deployers);
    List<Finding> findings = lint(root);
    List<String> added = new ArrayList<>(
        findings.stream().map(finding -> finding.rule().id()).sorted().toList());
    usual.forEach(added::remove);
    assertEquals(rules, String.join(" ", added), findings::toString);
  }

  /** Flux and Argo CD append their patches to the kustomization at their path, and to no other. */
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      Flux | deploy/kafka | replicas: [{name: kafka, count: 1}] | /spec/replicas | 3 | KK3006 | true
      Argo CD | deploy/kafka | replicas: [{name: kafka, count: 1}] | /spec/replicas | 3 | KK3006 | true
      Flux | deploy | replicas: [{name: kafka, count: 1}] | /spec/replicas | 3 | KK3006 | false
      Flux | deploy/kafka | replicas: [{name: kafka, count: 3}] | /spec/replicas | 1 | KK3006 | false
      Flux | deploy/kafka | namespace: kafka | /spec/replicas | 1 | KK3006 | true
      Flux | deploy/kafka | namespace: kafka | /metadata/namespace | other | KK1002 | false
      """)
  void appliesDeployerPatchesBeforeTheOtherFieldsOfTheKustomization(
      String tool,
      String path,
      String field,
      String pointer,
      String value,
      String rule,
      boolean isReported)
      throws IOException {
    generate(CaseFiles.groupDirectory("bundles").resolve("smallest"), root);
    Path kustomization = root.resolve("deploy/kafka/kustomization.yaml");
    Files.writeString(kustomization, Files.readString(kustomization) + field + "\n");
    String patches =
        "patches: [{target: {kind: StatefulSet}, patch: '- {op: add, path: %s, value: %s}'}]"
            .formatted(pointer, value);
    Files.writeString(
        Files.createDirectory(root.resolve("apps")).resolve("kafka.yaml"),
        tool.equals("Flux")
            ? FLUX.formatted("kafka", path, patches)
            : ARGO_CD.formatted("Application", source("kustomize: {" + patches + "}")));
    List<Finding> findings = lint(root);
    assertEquals(
        isReported,
        findings.stream().anyMatch(finding -> finding.rule().id().equals(rule)),
        findings::toString);
  }
}
