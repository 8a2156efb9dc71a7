package io.github.kafkak3s.operations.runbook;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.compiler.GoldenBundles;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.operations.status.model.CommittedManifests;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the command in {@code stop-or-remove.md} leaves no generated object behind. */
class RemovalCommandTest {
  private static final Pattern COMMAND =
      Pattern.compile("kubectl -n kafka delete (?<kinds>\\S+) -l (?<label>\\S+)=kafka\\R");

  /** The page keeps the Namespace, and removes the admission policy in an earlier step. */
  private static final Set<String> OTHER_KINDS =
      Set.of("Namespace", "ValidatingAdmissionPolicy", "ValidatingAdmissionPolicyBinding");

  @ParameterizedTest
  @ValueSource(strings = {"with-backup", "self-restoring", "cert-manager", "gateway", "outside"})
  void selectsEveryObjectOfGoldenBundle(String name) throws IOException {
    assertSelectsEveryObject(GoldenBundles.compileToDirectory(name));
  }

  @Test
  void selectsEveryObjectOfExample() throws IOException {
    assertSelectsEveryObject(CaseFiles.repositoryRoot().resolve("example-project/deploy"));
  }

  private static void assertSelectsEveryObject(Path deploy) throws IOException {
    String page = Files.readString(CaseFiles.repositoryRoot().resolve("docs/stop-or-remove.md"));
    Matcher command = COMMAND.matcher(page);
    assertTrue(command.find());
    List<String> deletedKinds = List.of(command.group("kinds").split(","));
    List<K8sObject> objects = CommittedManifests.find(deploy, "deploy", new Findings()).stream()
        .flatMap(cluster -> cluster.bundle().set().objects().stream())
        .filter(object -> !OTHER_KINDS.contains(object.kind()))
        .toList();

    assertFalse(objects.isEmpty());
    for (K8sObject object : objects) {
      String kind = object.kind().toLowerCase(Locale.ROOT);
      // The command would fail on a custom resource that is not installed, so the text lists those.
      assertTrue(deletedKinds.contains(kind) || page.contains("`" + kind + "`"), object::id);
      assertTrue(object.labels().containsKey(command.group("label")), object::id);
    }
  }
}
