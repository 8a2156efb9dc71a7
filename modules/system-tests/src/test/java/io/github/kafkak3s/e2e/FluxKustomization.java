package io.github.kafkak3s.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The Flux objects that {@code explain -Dpage=gitops} prints for a test project, named after its
 * namespace. The lab runs only kustomize-controller, so this class publishes each commit in place
 * of source-controller.
 */
final class FluxKustomization implements GitOpsTool {
  /** The system property with the directory that {@code tools/lab/addon flux} serves. */
  private static final String ARTIFACTS_PROPERTY = "kafka-k3s.e2e.flux";

  private static final String ARTIFACTS_URL = "http://127.0.0.1:9790/";

  private static final Pattern FLUX_BLOCK =
      Pattern.compile("```yaml\n(apiVersion: \\w+\\.toolkit\\.fluxcd\\.io/[^`]+)```");

  private final TestProject project;
  private final String name;
  private final Path artifacts;
  private boolean isCreated;

  private FluxKustomization(TestProject project, String name, Path artifacts) {
    this.project = project;
    this.name = name;
    this.artifacts = artifacts;
  }

  /** Turns the project into a Git repository. Returns empty if the run has no Flux. */
  static Optional<GitOpsTool> createIfConfigured(TestProject project, String name) {
    String artifacts = System.getProperty(ARTIFACTS_PROPERTY, "");
    if (artifacts.isEmpty()) {
      return Optional.empty();
    }
    project.initGit();
    project.sh("git remote add origin https://git.example/" + name + ".git").outputOrFail();
    return Optional.of(new FluxKustomization(project, name, Path.of(artifacts)));
  }

  @Override
  public void pushAndAwaitSync() {
    awaitApplied(push());
  }

  /** Commits the project, publishes the commit, and returns its revision in Flux's format. */
  String push() {
    project.commit();
    return publishHead();
  }

  /** Publishes the latest commit, and returns its revision in Flux's format. */
  String publishHead() {
    String commit = sh("git rev-parse HEAD").strip();
    if (!isCreated) {
      applyExplainedObjects();
      isCreated = true;
    }
    String revision = "main@sha1:" + commit;
    String fileName = name + "-" + commit + ".tar.gz";
    Path archive = artifacts.resolve(fileName);
    sh("git -C \"$(git rev-parse --show-toplevel)\" archive -o '" + archive + "' " + commit);
    String checksum = sh("sha256sum '" + archive + "' | cut -d' ' -f1").strip();
    String patch = """
        {"status": {"artifact": {"revision": "%s", "path": "%s", "url": "%s",
          "digest": "sha256:%s", "lastUpdateTime": "%s"}}}
        """.formatted(
            revision,
            fileName,
            ARTIFACTS_URL + fileName,
            checksum,
            Instant.now().truncatedTo(ChronoUnit.SECONDS));
    kubectl(
        "patch gitrepository " + name + " --subresource=status --type=merge -p '" + patch + "'");
    return revision;
  }

  /** Applies the GitRepository and the Kustomization for the project's current directory. */
  void applyExplainedObjects() {
    String page = project.mvn("explain", "-Dpage=gitops", "-q");
    List<String> objects =
        FLUX_BLOCK.matcher(page).results().map(block -> block.group(1)).toList();
    assertEquals(2, objects.size(), page);
    project.write(
        "flux.yaml",
        String.join("---\n", objects).replace("{name: kafka,", "{name: " + name + ","));
    kubectl("apply -f flux.yaml");
  }

  void awaitApplied(String revision) {
    Wait.until("Flux has applied " + revision, () -> {
      JsonNode status = status();
      assertEquals(revision, status.path("lastAppliedRevision").asString(""), status::toString);
      assertEquals("True", readyCondition(status).path("status").asString(), status::toString);
      return true;
    });
  }

  /** Waits until the Kustomization is not ready, with a message that contains the text. */
  void awaitFailure(String text) {
    Wait.until("Flux reports \"" + text + "\"", () -> {
      JsonNode ready = readyCondition(status());
      assertEquals("False", ready.path("status").asString(), ready::toString);
      assertTrue(ready.path("message").asString().contains(text), ready::toString);
      return true;
    });
  }

  /** Makes Flux apply the current commit again, as it does after each interval. */
  void reconcile() {
    String request = Instant.now().toString();
    kubectl("annotate --overwrite kustomization " + name + " reconcile.fluxcd.io/requestedAt="
        + request);
    Wait.until("Flux has reconciled", () -> {
      JsonNode status = status();
      assertEquals(request, status.path("lastHandledReconcileAt").asString(""));
      assertEquals("True", readyCondition(status).path("status").asString(), status::toString);
      return true;
    });
  }

  /** Stops or resumes the reconciliation, as {@code flux suspend} and {@code flux resume} do. */
  void setSuspended(boolean isSuspended) {
    kubectl("patch kustomization %s --type=merge -p '{\"spec\": {\"suspend\": %s}}'"
        .formatted(name, isSuspended));
  }

  @Override
  public void delete() {
    if (isCreated) {
      kubectl("delete kustomization --ignore-not-found " + name);
      kubectl("delete gitrepository --ignore-not-found " + name);
      sh("rm -f '" + artifacts.resolve(name) + "'-*.tar.gz");
      isCreated = false;
    }
  }

  private JsonNode status() {
    return new JsonMapper()
        .readTree(kubectl("get kustomization " + name + " -o json"))
        .path("status");
  }

  private static JsonNode readyCondition(JsonNode status) {
    return status
        .path("conditions")
        .valueStream()
        .filter(condition -> condition.path("type").asString().equals("Ready"))
        .findFirst()
        .orElseThrow(() -> new AssertionError("no Ready condition in " + status));
  }

  private String kubectl(String arguments) {
    return sh("kubectl -n flux-system " + arguments);
  }

  private String sh(String line) {
    return project.sh(line).outputOrFail();
  }
}
