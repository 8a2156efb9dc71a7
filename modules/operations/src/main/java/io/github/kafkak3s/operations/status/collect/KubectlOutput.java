package io.github.kafkak3s.operations.status.collect;

import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.yaml.YamlLimits;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlReader;
import io.github.kafkak3s.operations.kubectl.QueryResult;
import io.github.kafkak3s.operations.status.model.CoreDnsPods;
import io.github.kafkak3s.operations.status.model.LiveObjects;
import java.util.ArrayList;
import java.util.List;

/** Parses the lists and tables that kubectl prints. */
public final class KubectlOutput {
  private static final String COLUMN_SEPARATOR = "\\s{2,}";

  private KubectlOutput() {}

  /**
   * Parses kubectl output. Blank output has no objects.
   *
   * @param name the name to use in error messages
   * @throws ClusterUnreachableException if the text is not {@code kubectl get -o json} output
   */
  public static LiveObjects parseObjects(String name, String json)
      throws ClusterUnreachableException {
    if (json.isBlank()) {
      return new LiveObjects(List.of());
    }
    Findings faults = new Findings();
    YamlNode root =
        YamlReader.readSingleDocument(name, json, YamlLimits.MANIFESTS, faults).orElse(null);
    if (!(root instanceof YamlMap map) || map.at("kind") == null) {
      String why =
          faults.sorted().isEmpty() ? "" : ": " + faults.sorted().get(0).message();
      throw new ClusterUnreachableException(
          name + " is not the output of kubectl get -o json" + why, "");
    }
    List<YamlMap> items = map.at("items") == null ? List.of(map) : map.mapsAt("items");
    return new LiveObjects(items);
  }

  /** Parses the objects of the namespace, and throws if the query failed. */
  public static LiveObjects parseNamespaceObjects(QueryResult objects)
      throws ClusterUnreachableException {
    LiveObjects live = parseObjects("the list of objects in the namespace", objects.text());
    if (objects.isEmpty() || live.all().isEmpty() && !objects.error().isEmpty()) {
      throw ClusterUnreachableException.of(objects);
    }
    return live;
  }

  /** Parses the output of {@code kubectl get pods -o wide}, which is empty if there are no pods. */
  public static CoreDnsPods parseCoreDnsPods(QueryResult answer) {
    List<String> lines = answer.text().lines().filter(line -> !line.isBlank()).toList();
    List<CoreDnsPods.Pod> pods = new ArrayList<>();
    List<String> names =
        lines.isEmpty() ? List.of() : List.of(lines.get(0).split(COLUMN_SEPARATOR));
    int node = names.indexOf("NODE");
    int status = names.indexOf("STATUS");
    int ready = names.indexOf("READY");
    for (int i = 1; i < lines.size(); i++) {
      String[] values = lines.get(i).split(COLUMN_SEPARATOR);
      if (node >= 0 && status >= 0 && ready >= 0 && values.length > node) {
        boolean isReady = values[status].equals("Running") && !values[ready].startsWith("0/");
        pods.add(new CoreDnsPods.Pod(values[node], isReady));
      }
    }
    return new CoreDnsPods(answer.error().isEmpty(), List.copyOf(pods));
  }
}
