package io.github.kafkak3s.manifests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.kafka.OptionCatalogues;
import io.github.kafkak3s.manifests.files.ManifestReader;
import io.github.kafkak3s.manifests.files.ManifestSet;
import io.github.kafkak3s.manifests.objects.K8sObject;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests how files are grouped into bundles, and how non-manifest files are handled. */
class ManifestsTest {
  private static final String NAMESPACE = "apiVersion: v1\nkind: Namespace\nmetadata: {name: a}\n";

  private final FileSystem fileSystem = Jimfs.newFileSystem(Configuration.unix());
  private final Path root = fileSystem.getPath("/work");
  private final Findings findings = new Findings();

  @AfterEach
  void closeFileSystem() throws IOException {
    fileSystem.close();
  }

  private void writeFile(String name, String text) throws IOException {
    Path file = root.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }

  private List<ManifestSet> readBundles() {
    return ManifestReader.readBundles(root, "deploy", findings);
  }

  private List<String> findingTexts() {
    return findings.sorted().stream().map(Finding::toString).toList();
  }

  @Test
  void doesNotMistakeSimilarFilesForPluginReports() throws IOException {
    writeFile("a/gl-code-quality-report.json", "{}");
    writeFile("a/lint.json", "{\"apiVersion\": \"kafka-k3s/v1\"}");
    writeFile("run/kafka-k3s.mark", "");
    writeFile("run/pods/x.yaml", NAMESPACE);
    assertEquals(
        List.of(List.of("deploy/a/gl-code-quality-report.json", "deploy/a/lint.json")),
        readBundles().stream().map(set -> List.copyOf(set.texts().keySet())).toList());
  }

  @Test
  void treatsEachDirectoryAsOneBundle() throws IOException {
    writeFile("a/ns.yaml", NAMESPACE);
    writeFile("b/c/ns.yml", NAMESPACE);
    writeFile(
        "b/c/ns.json",
        "{\"apiVersion\": \"v1\", \"kind\": \"Namespace\", \"metadata\": {\"name\": \"b\"}}");
    writeFile("b/readme.md", "# no manifest");
    writeFile(".git/config.yaml", "no manifest");
    List<ManifestSet> sets = readBundles();
    assertEquals(
        List.of("deploy/a", "deploy/b/c"),
        sets.stream().map(ManifestSet::directory).toList());
    assertEquals(
        List.of("deploy/b/c/ns.json", "deploy/b/c/ns.yml"),
        List.copyOf(sets.get(1).texts().keySet()));
    assertEquals(
        "deploy/b/c/ns.yml:1:1", sets.get(1).objects().get(1).location().toString());
    assertEquals(List.of(), findingTexts());
  }

  @Test
  void skipsPluginOutputDirectory() throws IOException {
    writeFile("ns.yaml", NAMESPACE);
    writeFile("target/kafka-k3s/lint.json", "{}");
    writeFile("orders/target/kafka-k3s/local/pods/orders-0/x.yaml", "no manifest");
    assertEquals(
        List.of("deploy/ns.yaml"),
        readBundles().stream().flatMap(set -> set.texts().keySet().stream()).toList());
    assertEquals(List.of(), findingTexts());
  }

  @Test
  void groupsKustomizationResourcesIntoOneBundle() throws IOException {
    writeFile("kustomization.yaml", "resources: [ns.yaml, base, ../work/more/b.yaml]\n");
    writeFile("ns.yaml", NAMESPACE);
    writeFile("base/kustomization.yml", "resources:\n- ../deeper/\n");
    writeFile("deeper/c.yaml", NAMESPACE);
    writeFile("more/b.yaml", NAMESPACE);
    List<ManifestSet> sets = ManifestReader.readBundles(root, "", findings);
    assertEquals(List.of("", "more"), sets.stream().map(ManifestSet::directory).toList());
    assertEquals(
        List.of("base/kustomization.yml", "deeper/c.yaml", "kustomization.yaml", "ns.yaml"),
        List.copyOf(sets.get(0).texts().keySet()));
    assertEquals(2, sets.get(0).kustomizations().size());
  }

  /**
   * An overlay's base must be read even if it is outside the scanned directory, as with
   * {@code kubectl apply -k overlays/dev}.
   */
  @Test
  void readsOverlayBaseOutsideScannedDirectory() throws IOException {
    writeFile("base/kustomization.yaml", "resources: [ns.yaml, ../common]\n");
    writeFile("base/ns.yaml", NAMESPACE);
    writeFile("base/below/ns.yaml", NAMESPACE);
    writeFile("common/Kustomization", "resources: [other.yaml, ../base]\n");
    writeFile("common/other.yaml", NAMESPACE);
    writeFile("plain/ns.yaml", NAMESPACE);
    writeFile(
        "overlays/dev/kustomization.yaml", "resources: [../../base, ../../plain, \"a\\0\"]\n");
    List<ManifestSet> sets =
        ManifestReader.readBundles(root.resolve("overlays/dev"), "deploy/overlays/dev", findings);
    assertEquals(1, sets.size());
    assertEquals(
        List.of(
            "deploy/base/kustomization.yaml",
            "deploy/base/ns.yaml",
            "deploy/common/Kustomization",
            "deploy/common/other.yaml",
            "deploy/overlays/dev/kustomization.yaml"),
        List.copyOf(sets.get(0).texts().keySet()));
  }

  @Test
  void sharesBaseBetweenOverlaysAndExcludesPatches() throws IOException {
    writeFile("base/kustomization.yaml", "resources: [ns.yaml]\n");
    writeFile("base/ns.yaml", NAMESPACE);
    writeFile("dev/kustomization.yaml", "resources: [../base]\npatches: [{path: p.yaml}]\n");
    writeFile("dev/p.yaml", NAMESPACE);
    writeFile("prod/kustomization.yaml", "bases: [../base]\nnamePrefix: x-\n");
    List<ManifestSet> sets = readBundles();
    assertEquals(
        List.of("deploy/dev", "deploy/prod"),
        sets.stream().map(ManifestSet::directory).toList());
    for (ManifestSet set : sets) {
      assertEquals(1, set.objects().size());
      ManifestModel bundle = ManifestModel.of(set, LintContext.NONE, new OptionCatalogues());
      assertEquals(List.of(), bundle.unresolvedConstructs(), set.directory());
    }
  }

  @Test
  void terminatesOnCyclicKustomizations() throws IOException {
    writeFile("a/kustomization.yaml", "resources: [../b]\n");
    writeFile("b/kustomization.yaml", "resources: [../a]\n");
    assertEquals(1, readBundles().size());
  }

  @Test
  void flattensListObjects() throws IOException {
    writeFile(
        "all.yaml",
        "apiVersion: v1\nkind: List\nitems:\n- {apiVersion: v1, kind: Service, metadata: {name: a}}\n"
            + "- {kind: x}\n---\n" + NAMESPACE);
    ManifestSet set = readBundles().get(0);
    assertEquals(
        List.of("Service", "Namespace"),
        set.objects().stream().map(K8sObject::kind).toList());
    assertEquals(1, set.otherDocuments().size());
  }

  @Test
  void reportsUnreadableFiles() throws IOException {
    writeFile("a.yaml", "a: [\n");
    writeFile("b.yaml", "kind: A\napiVersion: v1\nkind: B\n");
    Files.write(root.resolve("c.yaml"), new byte[] {(byte) 0xFF, (byte) 0xFE, 0, 0});
    ManifestSet set = readBundles().get(0);
    assertEquals("B", set.objects().get(0).kind());
    List<String> found = findingTexts();
    assertEquals(3, found.size());
    assertTrue(
        found.get(0).startsWith("deploy/a.yaml:2:1: error KK1008 not-a-manifest: "), found.get(0));
    assertTrue(
        found.get(1).startsWith("deploy/b.yaml:3:1: warning KK1005 duplicate-object: "),
        found.get(1));
    assertTrue(
        found.get(2).startsWith("deploy/c.yaml:1:1: error KK1008 not-a-manifest: "), found.get(2));
  }

  @Test
  void reportsMissingDirectory() {
    assertEquals(
        List.of(), ManifestReader.readBundles(root.resolve("nowhere"), "nowhere", findings));
    assertEquals(
        List.of("nowhere: error KK1008 not-a-manifest: the directory cannot be read: "
            + "there is no such file"),
        findingTexts());
  }

  @Test
  void reportsHelmChartAsNotAnalyzed() throws IOException {
    writeFile("chart/Chart.yaml", "apiVersion: v2\nname: x\n");
    writeFile("chart/templates/a.yaml", "a: {{ .Values.a }}\n");
    assertEquals(List.of(), readBundles());
    assertEquals("KK1015", findings.sorted().get(0).rule().id());
    Findings below = new Findings();
    assertEquals(
        List.of(), ManifestReader.readBundles(root.resolve("chart/templates"), "templates", below));
    assertEquals(
        List.of("KK1015"), below.sorted().stream().map(each -> each.rule().id()).toList());
  }

  @Test
  void readsSingleFileAsBundle() throws IOException {
    writeFile("a.yaml", NAMESPACE);
    List<ManifestSet> sets =
        ManifestReader.readBundles(root.resolve("a.yaml"), "k8s/a.yaml", findings);
    assertEquals("k8s", sets.get(0).directory());
    assertEquals("k8s/a.yaml:1:1", sets.get(0).objects().get(0).location().toString());
  }

  @Test
  @Requires(Requirement.POSIX)
  void linksToDirectoriesAreNotFollowed() throws IOException {
    writeFile("a/ns.yaml", NAMESPACE);
    Files.createSymbolicLink(root.resolve("a/up"), root);
    assertEquals(1, readBundles().size());
  }
}
