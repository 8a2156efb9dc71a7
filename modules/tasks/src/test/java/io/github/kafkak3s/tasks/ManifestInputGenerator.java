package io.github.kafkak3s.tasks;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.Choices;
import io.github.kafkak3s.GoodBundles;
import io.github.kafkak3s.ManifestMutator;
import io.github.kafkak3s.compiler.GoldenBundles;
import io.github.kafkak3s.core.diagnostics.Rule;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.lint.LintSettings;
import io.github.kafkak3s.lint.RegisteredRule;
import io.github.kafkak3s.lint.RuleCases;
import io.github.kafkak3s.manifests.AvailabilityGuarantee;
import io.github.kafkak3s.manifests.LintContext;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Generates fuzz inputs by mutating the project's test manifests: rule cases, valid bundles, the
 * seed manifests and the output of other tools.
 */
final class ManifestInputGenerator {
  private static final SourceLocation PLACEHOLDER_LOCATION =
      new SourceLocation("kafka.yaml", 1, 1, "");

  private final List<SortedMap<String, String>> bundles = new ArrayList<>();
  private final List<String> kustomizations = new ArrayList<>();
  private final List<Rule> rules =
      RegisteredRule.all().stream().map(RegisteredRule::rule).toList();
  private final ManifestMutator mutator;

  ManifestInputGenerator() throws IOException {
    bundles.addAll(RuleCases.manifestsOfAllCases());
    for (String name : GoodBundles.names()) {
      bundles.add(GoodBundles.readFiles(name));
    }
    for (Path directory : CaseFiles.cases("lint/foreign")) {
      bundles.add(CaseFiles.readFiles(directory));
    }
    bundles.add(CaseFiles.readFiles(CaseFiles.groupDirectory("lint/hand-written")));
    for (Path directory : CaseFiles.cases("bundles")) {
      bundles.add(CaseFiles.readFiles(
          GoldenBundles.compileToDirectory(directory.getFileName().toString())));
    }
    bundles.removeIf(Map::isEmpty);
    for (Map<String, String> bundle : bundles) {
      bundle.forEach((file, text) -> {
        if (file.endsWith("kustomization.yaml")) {
          kustomizations.add(text);
        }
      });
    }
    mutator = new ManifestMutator(
        bundles.stream().flatMap(bundle -> bundle.values().stream()).toList(),
        rules.stream().flatMap(rule -> Stream.of(rule.id(), rule.slug())).toList());
  }

  /** Generates an input deterministically from the given bytes. */
  ManifestInput generate(byte[] bytes) {
    Choices choices = new Choices(bytes);
    SortedMap<String, String> texts = new TreeMap<>(choices.pick(bundles));
    int output = choices.nextIntBelow(256);
    if (choices.nextIntBelow(8) == 7) {
      choices.pick(bundles).forEach((file, text) -> texts.put("b-" + file, text));
    }
    if (choices.nextIntBelow(8) == 7) {
      texts.put("kustomization.yaml", chooseKustomization(texts, choices));
    }
    LintContext intent = chooseLintContext(choices);
    LintSettings settings = chooseLintSettings(choices);
    boolean hasBaseline = choices.nextIntBelow(16) == 15;
    List<String> files = List.copyOf(texts.keySet());
    int changed = 1 + choices.nextIntBelow(Math.min(3, files.size()));
    for (int i = 0; i < changed; i++) {
      texts.compute(choices.pick(files), (file, text) -> mutator.mutate(text, choices));
    }
    SortedMap<String, byte[]> written = new TreeMap<>();
    texts.forEach((file, text) -> written.put(file, encodeWithOccasionalCorruption(text, choices)));
    return new ManifestInput(
        written, intent, settings, output, hasBaseline ? Optional.of(choices) : Optional.empty());
  }

  /** Returns a kustomization for the given files, or a kustomization from another bundle. */
  private String chooseKustomization(SortedMap<String, String> texts, Choices choices) {
    if (choices.nextIntBelow(2) == 0) {
      return choices.pick(kustomizations);
    }
    String file = choices.pick(List.copyOf(texts.keySet()));
    List<String> changes = List.of(
        "images: [{name: apache/kafka, newTag: 4.1.0}]",
        "replicas: [{name: kafka, count: 0}]",
        "patches: [{path: \"" + file + "\"}]",
        "patches: [{target: {kind: StatefulSet, name: .*}, patch: \"- op: remove\"}]",
        "patchesStrategicMerge: [\"" + file + "\"]",
        "namespace: other",
        "commonLabels: {a: b}",
        "configMapGenerator: [{name: a}]",
        "secretGenerator: [{name: kafka, envs: [\"" + file + "\"], files: [a=b, .]}]",
        "replacements: [{path: \"" + file + "\"}]",
        "configurations: [\"" + file + "\"]\nnamePrefix: a-",
        "resources: [., .., \"" + file + "\", https://example.org/a]");
    return "kind: Kustomization\nresources: [\"" + file + "\"]\n" + choices.pick(changes) + "\n";
  }

  static byte[] encodeWithOccasionalCorruption(String text, Choices choices) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    if (bytes.length > 0 && choices.nextIntBelow(32) == 31) {
      bytes[choices.nextIntBelow(bytes.length)] = (byte) choices.nextIntBelow(256);
    }
    return bytes;
  }

  private static LintContext chooseLintContext(Choices choices) {
    LintContext none = LintContext.NONE;
    return switch (choices.nextIntBelow(4)) {
      case 0 -> none;
      case 1 -> none.withNodes(LintContext.placeholderNodes(1, 2));
      case 2 ->
        new LintContext(
            Optional.of(
                LintContext.placeholderNodes(choices.nextIntBelow(12), choices.nextIntBelow(4))),
            Optional.of("1.35"),
            Optional.of("servicelb"),
            none.release(),
            Set.of(),
            false,
            List.of(new AvailabilityGuarantee(
                choices.pick(List.of(AvailabilityGuarantee.Capability.values())),
                choices.pick(List.of(AvailabilityGuarantee.FailureDomain.values())),
                choices.nextIntBelow(4),
                PLACEHOLDER_LOCATION)),
            Optional.empty());
      default ->
        new LintContext(
            Optional.of(LintContext.placeholderNodes(3, 0)),
            Optional.of("1.35"),
            Optional.of("none"),
            none.release(),
            Set.of(),
            true,
            List.of(),
            Optional.empty());
    };
  }

  private LintSettings chooseLintSettings(Choices choices) {
    if (choices.nextIntBelow(8) < 7) {
      return LintSettings.DEFAULT;
    }
    Map<String, LintSettings.SeverityOverride> decisions = new HashMap<>();
    int count = 1 + choices.nextIntBelow(4);
    for (int i = 0; i < count; i++) {
      Rule rule = choices.pick(rules);
      List<Severity> severities = List.of(Severity.values());
      int severity = choices.nextIntBelow(severities.size() + 1);
      decisions.put(
          choices.nextIntBelow(2) == 0 ? rule.id() : rule.slug(),
          new LintSettings.SeverityOverride(
              severity == 0 ? Optional.empty() : Optional.of(severities.get(severity - 1)),
              "because",
              PLACEHOLDER_LOCATION));
    }
    return new LintSettings(decisions, Optional.of(choices.pick(List.of(Severity.values()))));
  }
}
