package io.github.kafkak3s.operations.importer;

import io.github.kafkak3s.compiler.spec.PodSpecFields;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlTrees;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The pod spec fields that are copied to a node pool under the same name. */
final class PodFields {
  private static final String GRACE_PERIOD_FIELD = "terminationGracePeriodSeconds";

  /**
   * A node pool's default termination grace period, in seconds. Shorter periods are not imported,
   * because brokers would be killed before they have shut down.
   */
  private static final long DEFAULT_GRACE_PERIOD_SECONDS = 120;

  /** The names of the copied fields, all of which are optional. */
  static final List<String> COPIED_FIELD_NAMES = listCopiedFieldNames();

  private PodFields() {}

  private static List<String> listCopiedFieldNames() {
    List<String> names = new ArrayList<>(PodSpecFields.names());
    // The import does not copy topologySpreadConstraints, because their selectors match the labels
    // of the old pods.
    names.remove("topologySpreadConstraints");
    names.add(GRACE_PERIOD_FIELD);
    return List.copyOf(names);
  }

  /** Returns the copyable fields that a pod spec sets. */
  static Map<String, Object> copyFrom(YamlNode pod) {
    Map<String, Object> fields = new LinkedHashMap<>();
    for (String name : COPIED_FIELD_NAMES) {
      YamlNode value = pod == null ? null : pod.at(name);
      if (value != null) {
        fields.put(name, YamlTrees.toSortedTree(value));
      }
    }
    if (!(fields.get(GRACE_PERIOD_FIELD) instanceof Long seconds
        && seconds > DEFAULT_GRACE_PERIOD_SECONDS)) {
      fields.remove(GRACE_PERIOD_FIELD);
    }
    return fields;
  }
}
