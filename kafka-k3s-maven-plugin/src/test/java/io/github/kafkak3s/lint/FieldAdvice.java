package io.github.kafkak3s.lint;

import static io.github.kafkak3s.lint.EditedObject.map;
import static io.github.kafkak3s.lint.EditedObject.nestedMap;
import static io.github.kafkak3s.lint.EditedObject.value;

import io.github.kafkak3s.core.diagnostics.Finding;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Edits a manifest as a help text advises, if the help names a Kubernetes field, variable or
 * object. If the help offers alternatives, the first alternative is applied.
 */
final class FieldAdvice {
  private static final String END =
      "(?=$|[;:] |,? or |, (?:and|half) | once | when | if | in the | instead | from )";

  /** Edits the object that contains a finding. Returns false if the edit does not apply. */
  private interface Edit {
    boolean edit(EditedObject object, MatchResult help);
  }

  private static final Map<String, Edit> EDITS = new LinkedHashMap<>();

  static {
    EDITS.put(
        "^set ([A-Z][A-Z_]+)(?:: |=| to )(-Xms\\w+ -Xmx\\w+|\\S+?)" + END
            + "(?:, and a memory limit of (\\w+))?",
        FieldAdvice::setVariable);
    EDITS.put(
        "^set (\\w+): (\\w+) in the (Service) ([\\w-]+)(, and add another one)?",
        (object, help) -> {
          nestedMap(object.findObject(help.group(3), help.group(4)), "spec")
              .put(help.group(1), value(help.group(2)));
          if (help.group(5) != null) {
            object.copy(help.group(3), help.group(4)).remove(help.group(1));
          }
          return true;
        });
    EDITS.put("^set failureThreshold: (\\d+) in the startupProbe$", (object, help) -> {
      object.containers().stream()
          .filter(each -> each.containsKey("startupProbe"))
          .forEach(each ->
              nestedMap(each, "startupProbe").put("failureThreshold", value(help.group(1))));
      return true;
    });
    EDITS.put(
        "^replace (\\w+) by (\\w+): (\\S+)$",
        (object, help) -> object
            .mapWithField(help.group(1))
            .filter(each -> each.remove(help.group(1)) != null)
            .map(each -> each.put(help.group(2), value(help.group(3))) == null)
            .orElse(false));
    EDITS.put("^set securityContext of each container: (\\{.+\\})$", (object, help) -> {
      object.containers().forEach(each -> each.put("securityContext", value(help.group(1))));
      return true;
    });
    EDITS.put(
        "^set ([a-z]\\w+(?:\\.\\w+)*): (\\{.+\\}|\\[.+\\]|[^ ,;]+)(?: and (\\w+): (\\{.+\\}|[^ ,;]+))?"
            + END,
        FieldAdvice::setField);
    EDITS.put(
        "^remove ([a-z]\\w+)" + END,
        (object, help) -> object
            .mapWithField(help.group(1))
            .filter(each -> each.remove(help.group(1)) != null)
            .isPresent());
    EDITS.put(
        "^remove ([A-Z][A-Z_]+)$",
        (object, help) -> object.containers().stream()
            .anyMatch(each -> env(each).removeIf(entry -> help.group(1).equals(name(entry)))));
    EDITS.put("^remove (?:one of them|it)" + END, (object, help) -> object.remove());
    EDITS.put(
        "^write (\\w+): (\\S+)$",
        (object, help) -> object
            .mapWithField(help.group(1))
            .map(each -> each.put(help.group(1), value(help.group(2))) != help)
            .orElse(false));
    EDITS.put("^write ([\\w./]+)$", (object, help) -> object.replace(value(help.group(1))));
    EDITS.put("^add (\\S+) to spec\\.(\\w+)" + END, (object, help) -> {
      Map<String, Object> spec = nestedMap(object.object(), "spec");
      return list(spec, help.group(2)).add(help.group(1));
    });
    EDITS.put(
        "^use a startupProbe on the same port with periodSeconds (\\d+) and failureThreshold"
            + " (\\d+)$",
        FieldAdvice::addStartupProbe);
    EDITS.put("^add podAntiAffinity", FieldAdvice::addAntiAffinity);
    EDITS.put(
        "^add one PodDisruptionBudget with maxUnavailable: 1", FieldAdvice::addDisruptionBudget);
    EDITS.put("^add tolerations for (\\S+) and (\\S+) with the effect (\\w+)", (object, help) -> {
      List<Object> tolerations = list(nestedMap(object.pod(), "spec"), "tolerations");
      for (int i = 1; i <= 2; i++) {
        tolerations.add(value(
            "{key: %s, operator: Exists, effect: %s}".formatted(help.group(i), help.group(3))));
      }
      return true;
    });
    EDITS.put("^add the label ([\\w./-]+): (\\w+)", (object, help) -> {
      nestedMap(object.object(), "metadata", "labels").put(help.group(1), help.group(2));
      return true;
    });
  }

  private FieldAdvice() {}

  /**
   * Returns the files with the help applied, or empty if the help is not a supported single edit.
   */
  static Optional<Map<String, String>> apply(Map<String, String> texts, Finding finding) {
    String text = texts.get(finding.place().file());
    if (text == null || !finding.place().file().matches(".*\\.ya?ml")) {
      return Optional.empty();
    }
    for (Map.Entry<String, Edit> each : EDITS.entrySet()) {
      Matcher help = Pattern.compile(each.getKey()).matcher(finding.help());
      if (help.find()) {
        EditedObject object = new EditedObject(text, finding.place());
        if (!object.object().isEmpty() && each.getValue().edit(object, help.toMatchResult())) {
          Map<String, String> edited = new TreeMap<>(texts);
          edited.put(finding.place().file(), object.text());
          return Optional.of(edited);
        }
      }
    }
    return Optional.empty();
  }

  @SuppressWarnings("unchecked")
  private static List<Object> list(Map<String, Object> map, String key) {
    return (List<Object>) map.computeIfAbsent(key, any -> new ArrayList<>());
  }

  private static List<Object> env(Map<String, Object> container) {
    return list(container, "env");
  }

  private static Object name(Object entry) {
    return map(entry).get("name");
  }

  private static boolean setVariable(EditedObject object, MatchResult help) {
    if (object.text().contains(help.group(1) + "=")) {
      return false; // A shell command sets the variable, so editing the container's env would have
      // no effect.
    }
    for (Map<String, Object> container : object.containers()) {
      List<Object> env = env(container);
      Map<String, Object> entry =
          new LinkedHashMap<>(Map.of("name", help.group(1), "value", help.group(2)));
      int at = env.stream().map(FieldAdvice::name).toList().indexOf(help.group(1));
      if (at < 0) {
        env.add(entry);
      } else {
        env.set(at, entry);
      }
      if (help.group(3) != null) {
        nestedMap(container, "resources", "limits").put("memory", help.group(3));
      }
    }
    return !object.containers().isEmpty();
  }

  private static boolean setField(EditedObject object, MatchResult help) {
    for (int i = 1; i < help.groupCount() && help.group(i) != null; i += 2) {
      String[] names = help.group(i).split("\\.");
      Optional<Map<String, Object>> holder =
          names.length > 1 || !object.object().containsKey("spec")
              ? Optional.of(object.object())
              : object.mapWithField(names[0]);
      Map<String, Object> map = holder.orElseGet(() -> nestedMap(object.object(), "spec"));
      for (int j = 0; j < names.length - 1; j++) {
        map = nestedMap(map, names[j]);
      }
      Object value = value(help.group(i + 1));
      if (value instanceof Map<?, ?> added && map.get(names[names.length - 1]) instanceof Map) {
        nestedMap(map, names[names.length - 1]).putAll(EditedObject.map(added));
      } else {
        map.put(names[names.length - 1], value);
      }
    }
    return true;
  }

  private static boolean addStartupProbe(EditedObject object, MatchResult help) {
    for (Map<String, Object> container : object.containers()) {
      Object given = container.get("livenessProbe");
      if (given != null) {
        Map<String, Object> probe = new LinkedHashMap<>(map(given));
        probe.remove("initialDelaySeconds");
        probe.put("periodSeconds", Integer.parseInt(help.group(1)));
        probe.put("failureThreshold", Integer.parseInt(help.group(2)));
        container.put("startupProbe", probe);
      }
    }
    return true;
  }

  private static boolean addAntiAffinity(EditedObject object, MatchResult help) {
    if (object.countWorkloads() > 1) {
      return false; // This edit is not supported for several workloads, because the anti-affinity
      // selector would have to match all of them.
    }
    nestedMap(object.pod(), "spec", "affinity")
        .put(
            "podAntiAffinity",
            Map.of(
                "requiredDuringSchedulingIgnoredDuringExecution",
                List.of(Map.of(
                    "topologyKey",
                    "kubernetes.io/hostname",
                    "labelSelector",
                    Map.of("matchLabels", nestedMap(object.pod(), "metadata", "labels"))))));
    return true;
  }

  private static boolean addDisruptionBudget(EditedObject object, MatchResult help) {
    Map<String, Object> metadata = new LinkedHashMap<>(nestedMap(object.object(), "metadata"));
    metadata.keySet().retainAll(List.of("name", "namespace"));
    object.add(Map.of(
        "apiVersion",
        "policy/v1",
        "kind",
        "PodDisruptionBudget",
        "metadata",
        metadata,
        "spec",
        Map.of(
            "maxUnavailable",
            1,
            "selector",
            Map.of("matchLabels", nestedMap(object.pod(), "metadata", "labels")))));
    return true;
  }
}
