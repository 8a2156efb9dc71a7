package io.github.kafkak3s.compiler.plan;

import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlTrees;
import io.github.kafkak3s.manifests.objects.K8sObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Names the alerts that a PrometheusRule gains, loses or changes. */
final class AlertChanges {
  static final String FIELD = "spec.groups";

  private AlertChanges() {}

  /** Returns no detail if only recording rules or the settings of a group differ. */
  static List<Detail> between(K8sObject was, K8sObject now) {
    Map<String, List<Object>> before = rulesByAlertName(was);
    Map<String, List<Object>> after = rulesByAlertName(now);
    List<String> changed = before.keySet().stream()
        .filter(name -> after.containsKey(name) && !after.get(name).equals(before.get(name)))
        .toList();
    List<Detail> details = new ArrayList<>();
    describe("removes", Keys.onlyIn(before.keySet(), after.keySet()), details);
    describe("adds", Keys.onlyIn(after.keySet(), before.keySet()), details);
    describe("changes", changed, details);
    return details;
  }

  private static void describe(String verb, List<String> alerts, List<Detail> details) {
    if (!alerts.isEmpty()) {
      String noun = alerts.size() == 1 ? "alert" : "alerts";
      details.add(
          Detail.of(FIELD, "%s the %s %s".formatted(verb, noun, Texts.joinWithAnd(alerts))));
    }
  }

  private static Map<String, List<Object>> rulesByAlertName(K8sObject object) {
    Map<String, List<Object>> rules = new TreeMap<>();
    for (YamlMap group : object.node().mapsAt("spec", "groups")) {
      for (YamlMap rule : group.mapsAt("rules")) {
        if (rule.has("alert")) {
          rules
              .computeIfAbsent(rule.textAt("alert"), name -> new ArrayList<>())
              .add(YamlTrees.toSortedTree(rule));
        }
      }
    }
    return rules;
  }
}
