package io.github.kafkak3s.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.CaseFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The Application from docs/gitops.md, which deploys a test project from a branch of its own. The
 * Application, the branch and the namespace have the same name.
 */
final class ArgoApplication implements GitOpsTool {
  /** The system property with the URL of a Git repository that both Git and Argo CD can use. */
  private static final String REPOSITORY_PROPERTY = "kafka-k3s.e2e.argocd";

  private static final Pattern APPLICATION_BLOCK =
      Pattern.compile("```yaml\n(apiVersion: argoproj.io/v1alpha1\nkind: Application\n[^`]+)```");

  private final TestProject project;
  private final String name;
  private final String repository;
  private boolean isCreated;

  private ArgoApplication(TestProject project, String name, String repository) {
    this.project = project;
    this.name = name;
    this.repository = repository;
  }

  /** Turns the project into a Git repository. Returns empty if the run has no Argo CD. */
  static Optional<ArgoApplication> createIfConfigured(TestProject project, String name) {
    String repository = System.getProperty(REPOSITORY_PROPERTY, "");
    if (repository.isEmpty()) {
      return Optional.empty();
    }
    project.initGit();
    return Optional.of(new ArgoApplication(project, name, repository));
  }

  @Override
  public void pushAndAwaitSync() {
    String commit = push();
    Wait.until("Argo CD has applied " + commit, () -> {
      JsonNode status = status();
      assertTrue(
          status.at("/sync/revision").asString("").equals(commit)
              && status.at("/sync/status").asString("").equals("Synced"),
          () -> status.at("/operationState/message") + " " + status.at("/conditions"));
      return true;
    });
  }

  /**
   * Commits and pushes the project, notifies Argo CD as a webhook would, and returns the commit.
   */
  private String push() {
    String commit = project.commit();
    sh("git push -q '" + repository + "' HEAD:refs/heads/" + name);
    if (isCreated) {
      kubectl("annotate --overwrite application " + name + " argocd.argoproj.io/refresh=normal");
    } else {
      project.write("application.yaml", renderManifest());
      kubectl("create -f application.yaml");
      isCreated = true;
    }
    return commit;
  }

  /** Returns the {@code status} of the Application. */
  JsonNode status() {
    return new JsonMapper()
        .readTree(kubectl("get application " + name + " -o json"))
        .path("status");
  }

  /** Waits until the Application has a health status such as {@code Progressing}. */
  void awaitHealth(String health) {
    Wait.until("Argo CD shows " + health, () -> {
      assertEquals(health, status().at("/health/status").asString(""));
      return true;
    });
  }

  @Override
  public void delete() {
    if (isCreated) {
      kubectl("delete application --ignore-not-found " + name);
      sh("git push -q '" + repository + "' :refs/heads/" + name);
      isCreated = false;
    }
  }

  private String renderManifest() {
    try {
      Matcher block = APPLICATION_BLOCK.matcher(
          Files.readString(CaseFiles.repositoryRoot().resolve("docs/gitops.md")));
      assertTrue(block.find(), "docs/gitops.md has no Application");
      return block
          .group(1)
          .replace("{name: kafka,", "{name: " + name + ",")
          .replace("namespace: kafka}", "namespace: " + name + "}")
          .replace("targetRevision: main", "targetRevision: " + name)
          .replaceFirst("repoURL: .*", Matcher.quoteReplacement("repoURL: " + repository));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private String kubectl(String arguments) {
    return sh("kubectl -n argocd " + arguments);
  }

  private String sh(String line) {
    return project.sh(line).outputOrFail();
  }
}
