package io.github.kafkak3s.compiler.plan;

import io.github.kafkak3s.core.diagnostics.Texts;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Plans of several environments that have equal changes, and are therefore shown once. */
record PlanGroup(List<Plan> plans) {
  /** Returns a plan with the shared changes. */
  Plan first() {
    return plans.get(0);
  }

  String directories() {
    return directoriesOf(plans);
  }

  /**
   * Returns the manual steps by heading. The steps can differ between environments, because their
   * commands name a namespace.
   */
  Map<String, List<Plan.Step>> stepsByHeading() {
    Map<String, List<Plan.Step>> steps = new LinkedHashMap<>();
    if (plans.stream().allMatch(plan -> plan.steps().equals(first().steps()))) {
      steps.put("Manual steps", first().steps());
    } else {
      plans.forEach(plan -> steps.put("Manual steps for " + plan.directory(), plan.steps()));
    }
    steps.values().removeIf(List::isEmpty);
    return steps;
  }

  static String directoriesOf(List<Plan> plans) {
    return Texts.joinWithAnd(plans.stream().map(Plan::directory).toList());
  }
}
