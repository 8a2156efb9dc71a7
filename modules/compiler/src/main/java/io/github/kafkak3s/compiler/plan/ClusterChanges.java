package io.github.kafkak3s.compiler.plan;

import io.github.kafkak3s.compiler.plan.Change.Action;
import io.github.kafkak3s.compiler.plan.Change.Section;
import io.github.kafkak3s.compiler.plan.Change.Subject;
import io.github.kafkak3s.compiler.transition.IndexedBundle;
import io.github.kafkak3s.core.diagnostics.RuleTable;
import io.github.kafkak3s.core.kafka.PropertiesText;
import io.github.kafkak3s.manifests.nodes.NewDiskProtection;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.provisioner.StateFile;
import io.github.kafkak3s.manifests.provisioner.StateLine;
import io.github.kafkak3s.manifests.provisioner.StateLine.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Lists the changes that apply to the whole cluster.
 *
 * @param acceptedRuleIds the rules whose errors this change accepts
 */
record ClusterChanges(IndexedBundle before, IndexedBundle after, Set<String> acceptedRuleIds) {
  static final String FORMAT_POLICY_KEY = "format.policy";
  static final Detail WAITS_WHILE_PAUSED =
      Detail.of("paused", "waits while the provisioner is paused");

  List<Change> list() {
    List<Detail> details = new ArrayList<>();
    if (before.isStopped() != after.isStopped()) {
      details.add(Detail.of(
          "stopped",
          after.isStopped() ? "stops all pods, so Kafka is unavailable" : "starts all pods"));
    }
    details.addAll(Detail.between(settingsOf(before), settingsOf(after)));
    for (String id : acceptedRuleIds) {
      RuleTable.find(id)
          .ifPresent(row -> details.add(
              Detail.added("accepted", id, "accepts " + id + " " + row.rule().slug())));
    }
    List<Change> changes = new ArrayList<>();
    if (!details.isEmpty()) {
      changes.add(Change.unnamed(Section.CLUSTER, Action.CHANGE, Subject.CLUSTER, details));
    }
    if (before.desiredState().isPaused() != after.desiredState().isPaused()) {
      changes.add(after.desiredState().isPaused() ? pause() : resume());
    }
    changes.addAll(new ProgramChanges(before, after).list());
    return changes;
  }

  private static Map<String, String> settingsOf(IndexedBundle bundle) {
    Map<String, String> settings = new HashMap<>();
    bundle.release().ifPresent(release -> settings.put("Kafka", release.version()));
    for (K8sObject object : bundle.objects().values()) {
      for (PropertiesText.Entry entry :
          PropertiesText.parse(object.node().textAt("data", FORMAT_POLICY_KEY)).entries()) {
        if (entry.key().startsWith(NewDiskProtection.BROKER_KEY_PREFIX)) {
          continue; // The plan lists added and removed brokers with their pools.
        }
        settings.merge(
            entry.key(),
            entry.value(),
            (values, next) -> values.equals(next) ? values : values + ", " + next);
      }
    }
    StateFile state = bundle.desiredState();
    state.lines(Kind.FEATURE).forEach(line -> settings.putAll(line.settings()));
    state.lines(Kind.THROTTLE).forEach(line -> settings.put("rebalance.throttle", line.name()));
    return settings;
  }

  private static Change pause() {
    Detail effect =
        Detail.of("paused", "pauses, except for revocations, new passwords and longer retention");
    return Change.unnamed(Section.CLUSTER, Action.CHANGE, Subject.PROVISIONER, List.of(effect));
  }

  /** The bundles do not show which deletions date from the pause, so all of them are listed. */
  private Change resume() {
    List<Detail> details = new ArrayList<>();
    for (StateLine topic : after.desiredState().lines(Kind.TOPIC)) {
      if (topic.isAbsent()) {
        details.add(Detail.of(
            "state", "deletes topic %s, if that is still pending".formatted(topic.name())));
      } else if (after.desiredState().has(Kind.REPLACES, topic.name())) {
        details.add(Detail.of(
            "retention",
            "reduces the retention of topic %s, if that is still pending".formatted(topic.name())));
      }
    }
    Section section = details.isEmpty() ? Section.CLUSTER : Section.DELETES_RECORDS;
    details.add(
        0, Detail.of("paused", "resumes, applies the pending changes, and reverts manual changes"));
    return Change.unnamed(section, Action.CHANGE, Subject.PROVISIONER, details);
  }
}
