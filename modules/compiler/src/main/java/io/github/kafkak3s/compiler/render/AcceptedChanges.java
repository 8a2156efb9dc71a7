package io.github.kafkak3s.compiler.render;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The annotation that lists the accepted breaking changes by rule id, oldest first, such as
 * {@code KK9505 KK9501}. Only the ids that a commit appends count as accepted by that commit.
 * Reviewers therefore see them in the diff, and reverting a commit does not accept anything.
 */
public final class AcceptedChanges {
  private static final String ANNOTATION_KEY = "kafka-k3s/accepted";

  /**
   * Matches the annotation line. A regular expression also works on files with merge conflict
   * markers, which a YAML parser rejects.
   */
  private static final Pattern ANNOTATION_LINE =
      Pattern.compile("(?m)^ {4}" + ANNOTATION_KEY + ": \"?(KK[0-9]{4}(?: KK[0-9]{4})*)\"?$");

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

  /**
   * Returns the accepted rule ids in a manifest's text, or an empty string. If the annotation
   * occurs more than once, the longest value is returned.
   */
  public static String readFromManifest(String text) {
    String longest = "";
    Matcher line = ANNOTATION_LINE.matcher(text);
    while (line.find()) {
      longest = line.group(1).length() > longest.length() ? line.group(1) : longest;
    }
    return longest;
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
    String before = live.getOrDefault(AdmissionPolicyRenderer.PODS_ANNOTATION, "");
    String after = committed.getOrDefault(AdmissionPolicyRenderer.PODS_ANNOTATION, "");
    List<String> removed = new ArrayList<>(List.of(before.split(" ")));
    removed.removeAll(List.of(after.split(" ")));
    if (before.isEmpty()
        || removed.isEmpty()
        || !readFromAnnotations(live).equals(readFromAnnotations(committed))) {
      return Optional.empty();
    }
    return Optional.of(
        after.isEmpty()
            ? "are older than the admission policy of the cluster"
            : "remove " + String.join(", ", removed) + ", with replicas and votes");
  }

  /** Concatenates two space-separated lists of accepted rule ids. */
  public static String join(String first, String second) {
    return (first + " " + second).strip();
  }

  /** Returns the rule ids that {@code after} appends to {@code before}. */
  public static Set<String> newlyAcceptedIds(String before, String after) {
    return after.startsWith(before) && after.length() > before.length()
        ? Set.of(after.substring(before.length()).strip().split(" "))
        : Set.of();
  }
}
