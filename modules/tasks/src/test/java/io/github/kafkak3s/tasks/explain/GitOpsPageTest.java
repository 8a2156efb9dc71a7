package io.github.kafkak3s.tasks.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import io.github.kafkak3s.compiler.GoldenBundles;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.yaml.YamlLimits;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlReader;
import io.github.kafkak3s.lint.RulePages;
import io.github.kafkak3s.manifests.files.ManifestReader;
import io.github.kafkak3s.operations.git.GitCheckout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the Argo CD and Flux objects that are filled in for a repository. */
class GitOpsPageTest {
  private static final Pattern BLOCK = Pattern.compile("(?s)```yaml\n(.*?)```\n");
  private static final String PAGE = RulePages.readPage(GitOpsPage.NAME).orElseThrow();

  private static final List<String> SOPS =
      List.of("kind: Secret\nsops:\n  age:\n    - recipient: age1\n  pgp: []\n");

  private static List<String> extractYamlDocuments(String page) {
    return BLOCK
        .matcher(page)
        .results()
        .flatMap(block -> Arrays.stream(block.group(1).split("(?m)^---\n")))
        .toList();
  }

  private static YamlNode parseYaml(String document) {
    return YamlReader.readSingleDocument("", document, YamlLimits.MANIFESTS, new Findings())
        .orElseThrow();
  }

  private static List<String> documentsWithPlaceholdersFilled() {
    GitCheckout checkout =
        new GitCheckout("", "ssh://git@git.example:2222/a/Shop_Infra.git", "release/1.0");
    return extractYamlDocuments(new GitOpsPage(
            checkout,
            List.of(
                new GitOpsPage.Cluster(
                    "orders-prod",
                    "orders",
                    "infra/deploy/prod",
                    GitOpsPage.fluxDecryptionLine(SOPS)),
                new GitOpsPage.Cluster("orders-dev", "orders-dev", "infra/deploy/dev", "")))
        .fillInClusters(PAGE));
  }

  @Test
  void generatesObjectsForEachCluster() {
    List<YamlNode> objects = documentsWithPlaceholdersFilled().stream()
        .map(GitOpsPageTest::parseYaml)
        .toList();
    assertEquals(
        List.of(
            "Application orders-prod infra/deploy/prod orders",
            "Application orders-dev infra/deploy/dev orders-dev",
            "GitRepository shop-infra  ",
            "Kustomization orders-prod ./infra/deploy/prod ",
            "Kustomization orders-dev ./infra/deploy/dev "),
        objects.stream()
            .map(object -> String.join(
                " ",
                object.textAt("kind"),
                object.textAt("metadata", "name"),
                object.textAt("spec", "source", "path") + object.textAt("spec", "path"),
                object.textAt("spec", "destination", "namespace")))
            .toList());
    assertEquals("release/1.0", objects.get(0).textAt("spec", "source", "targetRevision"));
    assertEquals("release/1.0", objects.get(2).textAt("spec", "ref", "branch"));
    assertEquals("shop-infra", objects.get(3).textAt("spec", "sourceRef", "name"));
  }

  /**
   * Flux needs the decryption settings, because it applies none of a bundle's objects if it cannot
   * decrypt one of them.
   */
  @Test
  void addsDecryptionForSopsSecrets() {
    List<YamlNode> objects = documentsWithPlaceholdersFilled().stream()
        .map(GitOpsPageTest::parseYaml)
        .toList();
    assertEquals("sops-age", objects.get(3).textAt("spec", "decryption", "secretRef", "name"));
    assertEquals("", objects.get(4).textAt("spec", "decryption", "provider"));
    Map.of(
            "kind: Secret\nstringData: {sops: x}\n", "",
            "kind: SealedSecret\n", "",
            "kind: Secret\nsops:\n  pgp:\n    - fp: A\n  age: []\n",
                "  decryption: {provider: sops, secretRef: {name: sops-gpg}}\n",
            "kind: Secret\nsops:\n  kms:\n    - arn: a\n  age: []\n",
                "  decryption: {provider: sops}\n")
        .forEach((text, expected) ->
            assertEquals(expected, GitOpsPage.fluxDecryptionLine(List.of(text)), text));
  }

  @Test
  @Requires(Requirement.SCHEMAS)
  void objectsMatchFluxSchemas() throws Exception {
    Path folder = Path.of(System.getProperty("kafka-k3s.schemas"));
    List<String> documents = documentsWithPlaceholdersFilled().stream()
        .filter(document -> document.contains("toolkit.fluxcd.io/"))
        .toList();
    assertEquals(3, documents.size());
    for (String document : documents) {
      YamlNode object = parseYaml(document);
      Path file = folder.resolve("%s_%s.json"
          .formatted(
              object.textAt("apiVersion").replace('/', '_'),
              object.textAt("kind").toLowerCase(Locale.ROOT)));
      Schema schema = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_7)
          .getSchema(Files.readString(file), InputFormat.JSON);
      assertEquals(List.of(), schema.validate(document, InputFormat.YAML));
      String withUnknownField = document.replace("\nspec:\n", "\nspec:\n  unknown: 1\n");
      assertEquals(1, schema.validate(withUnknownField, InputFormat.YAML).size(), withUnknownField);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"every-field", "volumes"})
  void listsClusterScopedKindsForAppProject(String bundle) throws IOException {
    List<String> rows =
        ManifestReader.readBundles(GoldenBundles.compileToDirectory(bundle), "", new Findings())
            .stream()
            .flatMap(set -> set.objects().stream())
            .filter(object -> object.namespace().isEmpty())
            .map(object -> "| `%s` | `%s` |"
                .formatted(object.group().isEmpty() ? "\"\"" : object.group(), object.kind()))
            .toList();

    assertFalse(rows.isEmpty());
    assertEquals(List.of(), rows.stream().filter(row -> !PAGE.contains(row)).toList());
  }
}
