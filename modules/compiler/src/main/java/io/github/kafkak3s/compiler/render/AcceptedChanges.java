package io.github.kafkak3s.compiler.render;

import static io.github.kafkak3s.core.diagnostics.TransitionRules.BROKER_REMOVED;
import static io.github.kafkak3s.core.diagnostics.TransitionRules.QUORUM_CHANGE;

import io.github.kafkak3s.core.diagnostics.Texts;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The annotation that lists the accepted breaking changes by rule id, oldest first, such as
 * {@code KK9505 KK9501}. Only the ids that a commit appends count as accepted by that commit.
 * Reviewers therefore see them in the diff, and reverting a commit does not accept anything.
 */
public final class AcceptedChanges {
  /**
   * The entry that lets drained brokers leave if the deployed objects do not list them as draining,
   * because they have an older admission policy or none. Every version of the policy takes it for
   * KK9505, but {@code check} does not, and still requires the drain in the base commit.
   */
  public static final String DRAINED_REMOVAL = "KK9505-drained";

  public static final String ANNOTATION_KEY = "kafka-k3s/accepted";

  private AcceptedChanges() {}

  /**
   * Adds the {@code kafka-k3s/accepted} annotation to the objects on which the admission policy and
   * the {@code check} goal look for it.
   *
   * @param accepted the space-separated rule ids; may be empty
   */
  public static void addAnnotation(String accepted, List<RenderedObject> objects) {
    if (accepted.isEmpty()) {
      return;
    }
    for (RenderedObject object : objects) {
      Map<String, Object> tree = object.tree();
      if ("StatefulSet".equals(tree.get("kind"))
          || AdmissionPolicyRenderer.isCheckedByPolicy(tree)) {
        Annotations.addIfAbsent(tree, ANNOTATION_KEY, accepted);
      }
      AdmissionPolicyRenderer.recordAcceptedChanges(tree, accepted);
    }
  }

  /** Returns the list of accepted rule ids from an object's annotations, or an empty string. */
  public static String readFromAnnotations(Map<String, String> annotations) {
    return annotations.getOrDefault(ANNOTATION_KEY, "");
  }

  /**
   * Returns the reason why the admission policy would reject an update, or empty if the update is
   * allowed. The reason completes a sentence that starts with "the manifests".
   *
   * @param live the annotations of the object in the cluster
   * @param committed the annotations in the manifest
   */
  public static Optional<String> rejectionReason(
      Map<String, String> live, Map<String, String> committed) {
    MembershipAnnotations before = new MembershipAnnotations(live);
    MembershipAnnotations after = new MembershipAnnotations(committed);
    Set<String> accepted =
        newlyAcceptedIds(readFromAnnotations(live), readFromAnnotations(committed));
    if (before.pods().isEmpty()
        || accepted.contains(BROKER_REMOVED.id())
        || accepted.contains(DRAINED_REMOVAL)) {
      return Optional.empty();
    }
    if (after.pods().isEmpty()) {
      return Optional.of("are older than the admission policy of the cluster");
    }
    List<String> undrained = before.undrainedBrokersRemovedBy(after);
    if (!undrained.isEmpty()) {
      return Optional.of(
          "remove %s, whose drain was never deployed".formatted(Texts.joinWithAnd(undrained)));
    }
    List<String> removed = before.protectedPodsRemovedBy(after);
    return removed.isEmpty() || accepted.contains(QUORUM_CHANGE.id())
        ? Optional.empty()
        : Optional.of("remove " + String.join(", ", removed)
            + ", which may still hold replicas or quorum votes");
  }

  /** Concatenates two space-separated lists of accepted rule ids. */
  public static String join(String first, String second) {
    return (first + " " + second).strip();
  }

  /** Returns the rule ids that {@code after} appends to {@code before}. */
  public static Set<String> newlyAcceptedIds(String before, String after) {
    return after.startsWith(before) && after.length() > before.length()
        ? Set.copyOf(List.of(after.substring(before.length()).strip().split(" ")))
        : Set.of();
  }
}
