package io.github.kafkak3s.lint;

import static io.github.kafkak3s.lint.EditableObject.asMap;
import static io.github.kafkak3s.lint.EditableObject.getOrCreateNestedMap;
import static io.github.kafkak3s.lint.EditableObject.parseValue;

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
final class FieldHelpApplier {
  private static final String CLAUSE_END_REGEX =
      "(?=$|[.;:] |,? or |, (?:and|which|because) | once | when | if | in the | instead | from | \\(\\d)";

  private static final Pattern FURTHER_STEP =
      Pattern.compile("\\. Set (\\w+): (\\w+)(?: in the Service \"([\\w-]+)\")?");

  /** Edits the object that contains a finding. Returns false if the edit does not apply. */
  private interface Edit {
    boolean edit(EditableObject object, MatchResult help);
  }

  private static final Map<String, Edit> EDITS = new LinkedHashMap<>();

  static {
    EDITS.put(
        "^set ([A-Z][A-Z_]+)(?:: |=| to )(-Xms\\w+ -Xmx\\w+|\\S+?)" + CLAUSE_END_REGEX
            + "(?:, and a memory limit of (\\w+))?",
        FieldHelpApplier::setVariable);
    EDITS.put(
        "^set (\\w+): (\\w+) in the (Service) \"([\\w-]+)\"(, and add another Service)?",
        (object, help) -> {
          getOrCreateNestedMap(object.findObject(help.group(3), help.group(4)), "spec")
              .put(help.group(1), parseValue(help.group(2)));
          if (help.group(5) != null) {
            object.addClientsCopy(help.group(3), help.group(4)).remove(help.group(1));
          }
          return true;
        });
    EDITS.put("^set failureThreshold: (\\d+) in the startupProbe$", (object, help) -> {
      object.containers().stream()
          .filter(each -> each.containsKey("startupProbe"))
          .forEach(each -> getOrCreateNestedMap(each, "startupProbe")
              .put("failureThreshold", parseValue(help.group(1))));
      return true;
    });
    EDITS.put(
        "^replace (\\w+) by (\\w+): (\\S+)$",
        (object, help) -> object
            .mapWithField(help.group(1))
            .filter(each -> each.remove(help.group(1)) != null)
            .map(each -> each.put(help.group(2), parseValue(help.group(3))) == null)
            .orElse(false));
    EDITS.put("^set securityContext of each container: (\\{.+\\})", (object, help) -> {
      object.containers().forEach(each -> each.put("securityContext", parseValue(help.group(1))));
      return true;
    });
    EDITS.put(
        "^set ([a-z]\\w+(?:\\.\\w+)*): (\\{.+\\}|\\[.+\\]|[^ ,;]+)(?: and (\\w+): (\\{.+\\}|[^ ,;]+))?"
            + CLAUSE_END_REGEX,
        FieldHelpApplier::setField);
    EDITS.put(
        "^remove ([a-z]\\w+)" + CLAUSE_END_REGEX,
        (object, help) -> object
            .mapWithField(help.group(1))
            .filter(each -> each.remove(help.group(1)) != null)
            .isPresent());
    EDITS.put(
        "^remove ([A-Z][A-Z_]+)$",
        (object, help) -> object.containers().stream()
            .anyMatch(
                each -> envListOf(each).removeIf(entry -> help.group(1).equals(nameOf(entry)))));
    EDITS.put(
        "^remove (?:this (?:setting|variable|field)|one of the two \\w+|\\$patch: replace)"
            + CLAUSE_END_REGEX,
        (object, help) -> object.removeValue());
    EDITS.put(
        "^write (\\w+): (\\S+)(?: in the PVC template)?$",
        (object, help) -> object
            .mapWithField(help.group(1))
            .map(each -> each.put(help.group(1), parseValue(help.group(2))) != help)
            .orElse(false));
    EDITS.put(
        "^write ([\\w./]+)$", (object, help) -> object.replaceValue(parseValue(help.group(1))));
    EDITS.put("^add (\\S+) to spec\\.(\\w+)" + CLAUSE_END_REGEX, (object, help) -> {
      Map<String, Object> spec = getOrCreateNestedMap(object.object(), "spec");
      return getOrCreateList(spec, help.group(2)).add(help.group(1));
    });
    EDITS.put(
        "^use a startupProbe on the same port with periodSeconds (\\d+) and failureThreshold"
            + " (\\d+)",
        FieldHelpApplier::addStartupProbe);
    EDITS.put(
        "^add a readinessProbe with tcpSocket on the (\\w+)'s port(?:, and set minReadySeconds: (\\d+))?",
        FieldHelpApplier::addReadinessProbe);
    EDITS.put("^add podAntiAffinity", FieldHelpApplier::addAntiAffinity);
    EDITS.put(
        "^add one PodDisruptionBudget with maxUnavailable: 1",
        FieldHelpApplier::addDisruptionBudget);
    EDITS.put("^add tolerations for (\\S+) and (\\S+) with the effect (\\w+)", (object, help) -> {
      List<Object> tolerations =
          getOrCreateList(getOrCreateNestedMap(object.podTemplate(), "spec"), "tolerations");
      for (int i = 1; i <= 2; i++) {
        tolerations.add(parseValue(
            "{key: %s, operator: Exists, effect: %s}".formatted(help.group(i), help.group(3))));
      }
      return true;
    });
    EDITS.put("^add the label ([\\w./-]+): (\\w+)", (object, help) -> {
      getOrCreateNestedMap(object.object(), "metadata", "labels").put(help.group(1), help.group(2));
      return true;
    });
  }

  private FieldHelpApplier() {}

  /**
   * Returns the files with the help applied, or empty if the help is not a supported single edit.
   */
  static Optional<Map<String, String>> apply(Map<String, String> texts, Finding finding) {
    String text = texts.get(finding.location().file());
    if (text == null || !finding.location().file().matches(".*\\.ya?ml")) {
      return Optional.empty();
    }
    for (Map.Entry<String, Edit> each : EDITS.entrySet()) {
      Matcher help = Pattern.compile(each.getKey()).matcher(finding.help());
      if (help.find()) {
        EditableObject object = new EditableObject(text, finding.location());
        if (!object.object().isEmpty() && each.getValue().edit(object, help.toMatchResult())) {
          applyFurtherSteps(object, finding.help());
          Map<String, String> edited = new TreeMap<>(texts);
          edited.put(finding.location().file(), object.text());
          return Optional.of(edited);
        }
      }
    }
    return Optional.empty();
  }

  /** Applies the sentences of a help text that set a further field. */
  private static void applyFurtherSteps(EditableObject object, String help) {
    FURTHER_STEP.matcher(help).results().forEach(step -> {
      Map<String, Object> target =
          step.group(3) == null ? object.object() : object.findObject("Service", step.group(3));
      getOrCreateNestedMap(target, "spec").put(step.group(1), parseValue(step.group(2)));
    });
  }

  private static boolean addReadinessProbe(EditableObject object, MatchResult help) {
    int port = help.group(1).equals("broker") ? 9092 : 9093;
    getOrCreateNestedMap(object.containers().get(0), "readinessProbe", "tcpSocket")
        .put("port", port);
    if (help.group(2) != null) {
      getOrCreateNestedMap(object.object(), "spec")
          .put("minReadySeconds", parseValue(help.group(2)));
    }
    return true;
  }

  @SuppressWarnings("unchecked")
  private static List<Object> getOrCreateList(Map<String, Object> map, String key) {
    return (List<Object>) map.computeIfAbsent(key, any -> new ArrayList<>());
  }

  private static List<Object> envListOf(Map<String, Object> container) {
    return getOrCreateList(container, "env");
  }

  private static Object nameOf(Object entry) {
    return asMap(entry).get("name");
  }

  private static boolean setVariable(EditableObject object, MatchResult help) {
    if (object.text().contains(help.group(1) + "=")) {
      return false; // A shell command sets the variable, so editing the container's env would have
      // no effect.
    }
    for (Map<String, Object> container : object.containers()) {
      List<Object> env = envListOf(container);
      Map<String, Object> entry =
          new LinkedHashMap<>(Map.of("name", help.group(1), "value", help.group(2)));
      int at = env.stream().map(FieldHelpApplier::nameOf).toList().indexOf(help.group(1));
      if (at < 0) {
        env.add(entry);
      } else {
        env.set(at, entry);
      }
      if (help.group(3) != null) {
        getOrCreateNestedMap(container, "resources", "limits").put("memory", help.group(3));
      }
    }
    return !object.containers().isEmpty();
  }

  private static boolean setField(EditableObject object, MatchResult help) {
    for (int i = 1; i < help.groupCount() && help.group(i) != null; i += 2) {
      String[] names = help.group(i).split("\\.");
      Optional<Map<String, Object>> holder =
          names.length > 1 || !object.object().containsKey("spec")
              ? Optional.of(object.object())
              : object.mapWithField(names[0]);
      Map<String, Object> map =
          holder.orElseGet(() -> getOrCreateNestedMap(object.object(), "spec"));
      for (int j = 0; j < names.length - 1; j++) {
        map = getOrCreateNestedMap(map, names[j]);
      }
      Object value = parseValue(help.group(i + 1));
      if (value instanceof Map<?, ?> added && map.get(names[names.length - 1]) instanceof Map) {
        getOrCreateNestedMap(map, names[names.length - 1]).putAll(EditableObject.asMap(added));
      } else {
        map.put(names[names.length - 1], value);
      }
    }
    return true;
  }

  private static boolean addStartupProbe(EditableObject object, MatchResult help) {
    for (Map<String, Object> container : object.containers()) {
      Object given = container.get("livenessProbe");
      if (given != null) {
        Map<String, Object> probe = new LinkedHashMap<>(asMap(given));
        probe.remove("initialDelaySeconds");
        probe.put("periodSeconds", Integer.parseInt(help.group(1)));
        probe.put("failureThreshold", Integer.parseInt(help.group(2)));
        container.put("startupProbe", probe);
      }
    }
    return true;
  }

  private static boolean addAntiAffinity(EditableObject object, MatchResult help) {
    if (object.countWorkloads() > 1) {
      return false; // This edit is not supported for several workloads, because the anti-affinity
      // selector would have to match all of them.
    }
    getOrCreateNestedMap(object.podTemplate(), "spec", "affinity")
        .put(
            "podAntiAffinity",
            Map.of(
                "requiredDuringSchedulingIgnoredDuringExecution",
                List.of(Map.of(
                    "topologyKey",
                    "kubernetes.io/hostname",
                    "labelSelector",
                    Map.of(
                        "matchLabels",
                        getOrCreateNestedMap(object.podTemplate(), "metadata", "labels"))))));
    return true;
  }

  private static boolean addDisruptionBudget(EditableObject object, MatchResult help) {
    Map<String, Object> metadata =
        new LinkedHashMap<>(getOrCreateNestedMap(object.object(), "metadata"));
    metadata.keySet().retainAll(List.of("name", "namespace"));
    object.addDocument(Map.of(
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
            Map.of(
                "matchLabels", getOrCreateNestedMap(object.podTemplate(), "metadata", "labels")))));
    return true;
  }
}
