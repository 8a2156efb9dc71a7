package io.github.kafkak3s.e2e;

import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Runs kubectl in a namespace owned by one end-to-end test class. */
final class TestNamespace {
  private static final JsonMapper JSON = new JsonMapper();

  private static final String ADMISSION_POLICY_KINDS =
      "validatingadmissionpolicybinding,validatingadmissionpolicy";

  private final TestProject project;
  private final String name;

  private TestNamespace(TestProject project, String name) {
    this.project = project;
    this.name = name;
  }

  /**
   * Reserves a namespace name. Fails if the namespace already exists, so that tests never change or
   * delete a namespace that they did not create.
   */
  static TestNamespace reserve(TestProject project, String name) {
    TestNamespace namespace = new TestNamespace(project, name);
    if (namespace.exists()) {
      throw new AssertionError("Namespace " + name + " exists. If an aborted test left"
          + " it behind, remove it as described in tools/README.md");
    }
    return namespace;
  }

  String name() {
    return name;
  }

  /** Runs kubectl, which must succeed, and returns its standard output. */
  String kubectl(String... arguments) {
    return tryKubectl(arguments).outputOrFail();
  }

  /** Runs kubectl, which may fail. */
  Command.Result tryKubectl(String... arguments) {
    List<String> words = new ArrayList<>(List.of("kubectl", "-n", name));
    words.addAll(List.of(arguments));
    return project.start(words).awaitExit();
  }

  /** Runs a shell command in a container, and returns its standard output. */
  String exec(String pod, String container, String line) {
    return kubectl("exec", pod, "-c", container, "--", "sh", "-c", line);
  }

  /** Returns the objects of the given kinds, for example {@code pods,statefulsets}. */
  List<JsonNode> list(String kinds) {
    List<JsonNode> objects = new ArrayList<>();
    JSON.readTree(kubectl("get", kinds, "-o", "json")).path("items").forEach(objects::add);
    return objects;
  }

  /** Returns diagnostics: the pods, the latest events and the tail of each log. */
  String collectDiagnostics() {
    StringBuilder text = new StringBuilder();
    appendKubectlOutput(text, 100, "get", "pods,statefulsets,deployments,pvc,nodes", "-o", "wide");
    appendKubectlOutput(text, 40, "get", "events", "--sort-by=.lastTimestamp");
    for (JsonNode pod : list("pods")) {
      String podName = pod.at("/metadata/name").asString();
      for (String kind : List.of("initContainerStatuses", "containerStatuses")) {
        for (JsonNode container : pod.path("status").path(kind)) {
          String containerName = container.path("name").asString();
          if (container.path("restartCount").asInt(0) > 0) {
            appendKubectlOutput(text, 40, "logs", podName, "-c", containerName, "--previous");
          }
          appendKubectlOutput(text, 25, "logs", podName, "-c", containerName);
        }
      }
    }
    return text.toString();
  }

  private void appendKubectlOutput(StringBuilder text, int maxLines, String... arguments) {
    Command.Result result = tryKubectl(arguments);
    List<String> lines = (result.output() + result.errors()).lines().toList();
    text.append("\n$ ").append(result.line()).append('\n');
    for (String line : lines.subList(Math.max(0, lines.size() - maxLines), lines.size())) {
      text.append(line, 0, Math.min(line.length(), 400)).append('\n');
    }
  }

  /** Starts deleting the namespace, its volumes, and the admission policy that protects it. */
  void delete() {
    Wait.until("the API server accepts the deletion of namespace " + name, () -> {
      removeFinalizersOfPolicy();
      kubectl("delete", ADMISSION_POLICY_KINDS, policyName(), "--ignore-not-found", "--wait=false");
      kubectl("delete", "namespace", name, "--ignore-not-found", "--wait=false");
      // Use a short grace period, because brokers without a quorum would spend the whole default
      // period attempting a controlled shutdown.
      kubectl("delete", "pods", "--all", "--grace-period=1", "--wait=false");
      return true;
    });
  }

  /**
   * Removes the admission policy's finalizers, as described in docs/protection.md. The result is a
   * failure if there is no policy.
   */
  Command.Result removeFinalizersOfPolicy() {
    return tryKubectl(
        "patch",
        ADMISSION_POLICY_KINDS,
        policyName(),
        "--type=merge",
        "-p",
        "{\"metadata\":{\"finalizers\":null}}");
  }

  private String policyName() {
    return "kafka-k3s." + name + ".kafka";
  }

  boolean exists() {
    return !kubectl("get", "namespace", name, "--ignore-not-found", "-o", "name")
        .isBlank();
  }
}
