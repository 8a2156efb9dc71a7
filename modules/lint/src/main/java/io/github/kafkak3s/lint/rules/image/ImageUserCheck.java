package io.github.kafkak3s.lint.rules.image;

import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.start.KafkaStartMethod;
import java.util.Optional;
import java.util.function.Predicate;

/** Reports a container whose user may not write to the directories that its image writes to. */
final class ImageUserCheck {
  private static final String ROOT_ID = "0";
  private static final String CONTEXT_FIELD = "securityContext";

  private ImageUserCheck() {}

  static void check(KafkaNode node, Reporter reporter) {
    String tag = node.container().image().tag().orElse("");
    Optional<String> owner = node.image().userId(tag);
    Optional<YamlNode> user = node.securityContextField("runAsUser");
    if (!node.image().restrictsWriteAccess(tag)
        || user.filter(each -> each.textAt().matches("[0-9]+")).isEmpty()
        || node.runAsUid().equals(owner)
        || node.image().isWritableByRootGroup(tag) && isInRootGroup(node)
        || overridesFilePermissions(node)) {
      return;
    }
    Optional<String> config = node.image()
        .configDirectory()
        .filter(path -> node.isStartedByImageEntrypoint() && isInImage(node, path));
    Optional<String> logs = node.image()
        .logDirectory()
        .filter(path -> writesGcLogTo(node, path) && isInImage(node, path));
    if (config.isEmpty() && logs.isEmpty()) {
      return;
    }
    reporter
        .at(
            user.get().location(),
            "Kafka runs as user %s, which has no permission to write to %s in the image %s"
                .formatted(
                    user.get().textAt(),
                    config.or(() -> logs).orElseThrow(),
                    node.container().image().text()))
        .severity(config.isPresent() ? Severity.ERROR : Severity.WARNING)
        .consequence(
            config.isPresent()
                ? "the entrypoint exits before Kafka starts (permission denied)"
                : "the JVM cannot create its GC log, and exits")
        .help(
            node.image().isWritableByRootGroup(tag)
                ? "add supplementalGroups: [0] to the securityContext of the pod"
                : "run Kafka as user %s. Also set an fsGroup that gives this user access to Kafka's existing files"
                    .formatted(owner.orElseThrow()));
  }

  /** Returns whether a path is on the image's file system, and KK4012 does not report it. */
  private static boolean isInImage(KafkaNode node, String path) {
    return node.container().mountOf(path).isEmpty() && !ReadOnlyRoot.appliesTo(node);
  }

  private static boolean writesGcLogTo(KafkaNode node, String path) {
    return node.startMethod().mechanism() != KafkaStartMethod.Mechanism.UNKNOWN
        && node.environment().isDefinitelyUnset("KAFKA_GC_LOG_OPTS")
        && ReadOnlyRoot.gcLogDirectory(node).equals(Optional.of(path));
  }

  /**
   * Returns whether the process is in group 0. Without {@code runAsGroup}, the container runtime
   * gives that group to every user that the image does not define.
   */
  private static boolean isInRootGroup(KafkaNode node) {
    YamlMap pod = node.workload().podSpec();
    return node.securityContextField("runAsGroup")
            .map(YamlNode::textAt)
            .orElse(ROOT_ID)
            .equals(ROOT_ID)
        || pod.textAt(CONTEXT_FIELD, "fsGroup").equals(ROOT_ID)
        || pod.textsAt(CONTEXT_FIELD, "supplementalGroups").contains(ROOT_ID);
  }

  /** Returns whether the process is root and has the capability {@code DAC_OVERRIDE}. */
  private static boolean overridesFilePermissions(KafkaNode node) {
    YamlMap container = node.container().node();
    Predicate<String> hasOverride =
        list -> container.textsAt(CONTEXT_FIELD, "capabilities", list).stream()
            .anyMatch(name -> name.matches("(?i)ALL|(CAP_)?DAC_OVERRIDE"));
    return node.runAsUid().equals(Optional.of(ROOT_ID))
        && (!hasOverride.test("drop")
            || hasOverride.test("add")
            || container.textAt(CONTEXT_FIELD, "privileged").equals("true"));
  }
}
