package io.github.kafkak3s.compiler;

import io.github.kafkak3s.compiler.previous.BundleFiles;
import io.github.kafkak3s.compiler.previous.PreviousBundle;
import io.github.kafkak3s.compiler.render.ObjectOrigin;
import io.github.kafkak3s.compiler.render.PodTemplateRenderer;
import io.github.kafkak3s.compiler.render.RenderedObject;
import io.github.kafkak3s.manifests.objects.Workload;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The parts of a committed bundle that an edit of kafka.yaml changes. A new value of
 * {@code restart} does not count, because it must restart the pods as they are.
 */
record RenderedChanges(PreviousBundle previous, RenderedCluster rendering) {
  private static final Set<String> RESTART_ANNOTATIONS =
      Set.of(PodTemplateRenderer.RESTART_ANNOTATION, Workload.ROLLOUT_ANNOTATION);

  /**
   * Returns false after a merge conflict in a pod template, because the running template is
   * unknown.
   */
  boolean changesAllPodTemplates() {
    return previous.statefulSetFiles().stream()
        .allMatch(file -> differs(file, "spec", "template")
            && previous.files().valuesAt(file, "spec", "template").size() == 1);
  }

  boolean changesStatefulSet() {
    return rendering.objects().stream()
        .filter(object -> "StatefulSet".equals(object.tree().get("kind")))
        .anyMatch(object -> differs(object.fileName()));
  }

  private boolean differs(String file, String... path) {
    BundleFiles next = renderedFiles();
    return !previous.files().hasSameObjects(file, next)
        && !comparedValues(previous.files(), file, path).equals(comparedValues(next, file, path));
  }

  private static Set<Object> comparedValues(BundleFiles files, String file, String... path) {
    return files.valuesAt(file, path).stream()
        .map(RenderedChanges::withoutRestartAnnotations)
        .collect(Collectors.toSet());
  }

  private static Object withoutRestartAnnotations(Object tree) {
    if (!(tree instanceof Map<?, ?> map)) {
      return tree;
    }
    Map<Object, Object> copy = new HashMap<>(map);
    copy.keySet().removeAll(RESTART_ANNOTATIONS);
    copy.replaceAll((key, value) -> withoutRestartAnnotations(value));
    return copy;
  }

  /** The provisioner's workload has the checksums of its ConfigMaps. */
  boolean changesProvisioner() {
    return addsOrChanges(object -> object.origin().component() == ObjectOrigin.Component.PROVISIONER
        && !"ConfigMap".equals(object.tree().get("kind")));
  }

  boolean changesBackup() {
    return addsOrChanges(object -> object.origin().component() == ObjectOrigin.Component.BACKUP
        || object.origin().component() == ObjectOrigin.Component.RESTORE);
  }

  private boolean addsOrChanges(Predicate<RenderedObject> selector) {
    BundleFiles next = renderedFiles();
    return rendering.objects().stream()
        .filter(selector)
        .anyMatch(object -> !previous.files().hasSameObjects(object.fileName(), next));
  }

  private BundleFiles renderedFiles() {
    return previous.files().withFiles(rendering.files());
  }
}
