package io.github.kafkak3s.lint;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.GoodBundles;
import io.github.kafkak3s.compiler.KafkaCompiler;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.manifests.LintContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A base bundle for mutations. It comes from one of three sources:
 *
 * <ul>
 *   <li>the {@link GoodBundles}, with {@code intent.properties} as in a {@link RuleCase}
 *   <li>a short file {@code lint/bases/<name>.yaml} for single-rule cases, which is loaded as
 *       {@code kafka.yaml}
 *   <li>a golden bundle
 * </ul>
 *
 * @param texts the manifests by file name
 * @param context the lint context, such as the target nodes
 */
record MutationBase(SortedMap<String, String> texts, LintContext context) {
  private static final String KAFKA_YAML = "kafka.yaml";

  static MutationBase read(String name) throws IOException {
    Path file = CaseFiles.groupDirectory("lint/bases").resolve(name + ".yaml");
    if (Files.exists(file)) {
      return new MutationBase(
          new TreeMap<>(Map.of(KAFKA_YAML, Files.readString(file))), LintContext.NONE);
    }
    if (!GoodBundles.names().contains(name)) {
      return new MutationBase(
          compileManifests(CaseFiles.groupDirectory("bundles").resolve(name)), LintContext.NONE);
    }
    RuleCase given = RuleCase.read(GoodBundles.readFiles(name));
    SortedMap<String, String> texts = new TreeMap<>(given.texts());
    if (texts.remove(KAFKA_YAML) != null) {
      texts.putAll(compileManifests(file.resolveSibling(name)));
    }
    return new MutationBase(texts, given.context());
  }

  private static SortedMap<String, String> compileManifests(Path directory) {
    Findings findings = new Findings();
    return KafkaCompiler.compile(directory, directory.resolve(KAFKA_YAML), findings)
        .orElseThrow(() -> new AssertionError(findings.sorted()))
        .bundles()
        .get(0)
        .files();
  }

  /** Lints the given manifests in this bundle's context. */
  List<ObjectFinding> lint(SortedMap<String, String> manifests) {
    return Bundles.runRules(RegisteredRule.all(), Bundles.parse(manifests, context));
  }
}
