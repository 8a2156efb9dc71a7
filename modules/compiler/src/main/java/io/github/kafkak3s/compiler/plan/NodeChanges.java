package io.github.kafkak3s.compiler.plan;

import io.github.kafkak3s.compiler.plan.Change.Action;
import io.github.kafkak3s.compiler.plan.Change.Section;
import io.github.kafkak3s.compiler.plan.Change.Subject;
import io.github.kafkak3s.compiler.spec.KafkaSpec;
import io.github.kafkak3s.compiler.transition.IndexedBundle;
import io.github.kafkak3s.compiler.transition.Transitions;
import io.github.kafkak3s.core.kafka.ListenerOption;
import io.github.kafkak3s.core.kafka.Role;
import io.github.kafkak3s.manifests.nodes.Agent;
import io.github.kafkak3s.manifests.nodes.AgentPart;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.NodeProperty;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.provisioner.StateLine.Kind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Lists the Kafka nodes that join, leave or drain, and the restarts with their reasons. */
record NodeChanges(IndexedBundle before, IndexedBundle after) {
  private static final int MAX_SHOWN_VALUE_LENGTH = 60;

  List<Change> list() {
    List<Change> changes = new ArrayList<>();
    for (String pod : Keys.union(before.nodes(), after.nodes())) {
      compareNode(pod).ifPresent(changes::add);
    }
    before.statefulSets().forEach((name, was) -> {
      K8sObject now = after.statefulSets().get(name);
      if (now != null && runsKafka(now, after)) {
        compareStatefulSet(was, now).ifPresent(changes::add);
      }
    });
    return changes;
  }

  static boolean runsKafka(K8sObject object, IndexedBundle bundle) {
    return object.hasKind("StatefulSet") && bundle.nodes().containsKey(object.name() + "-0");
  }

  private Optional<Change> compareNode(String pod) {
    KafkaNode was = before.nodes().get(pod);
    KafkaNode now = after.nodes().get(pod);
    if (was == null) {
      Detail roles = Detail.added("roles", rolesOf(now), "joins as " + rolesOf(now));
      return nodeChange(Section.CLUSTER, Action.ADD, pod, roles);
    }
    boolean wasDraining = isDraining(was, before);
    if (was.isBroker() && !wasDraining && (now == null || !now.isBroker())) {
      Detail loss = Detail.of(
          "drain", "stops being a broker without a drain, so the replicas on its disks are lost");
      return nodeChange(Section.DELETES_RECORDS, Action.of(true, now != null), pod, loss);
    }
    if (now == null) {
      Detail roles = Detail.removed("roles", rolesOf(was), "leaves as " + rolesOf(was));
      return nodeChange(Section.CLUSTER, Action.DELETE, pod, roles);
    }
    if (wasDraining == isDraining(now, after)) {
      return Optional.empty();
    }
    String effect = wasDraining ? "is no longer drained" : "its replicas move to the other brokers";
    return nodeChange(Section.CLUSTER, Action.CHANGE, pod, Detail.of("drain", effect));
  }

  private static Optional<Change> nodeChange(
      Section section, Action action, String pod, Detail detail) {
    return Optional.of(Change.named(section, action, Subject.NODE, pod, List.of(detail)));
  }

  static String rolesOf(KafkaNode node) {
    return node.roles().stream()
        .map(Role::configValue)
        .sorted()
        .collect(Collectors.joining(" and "));
  }

  private static boolean isDraining(KafkaNode node, IndexedBundle bundle) {
    return node.nodeId().stream().anyMatch(bundle.desiredState().nodeIds(Kind.DRAIN)::contains);
  }

  private Optional<Change> compareStatefulSet(K8sObject was, K8sObject now) {
    List<KafkaNode> keptNodes = after.nodes().values().stream()
        .filter(node -> node.workload().object().name().equals(now.name()))
        .filter(node -> before.nodes().containsKey(node.podName()))
        .toList();
    List<Detail> details = new ArrayList<>(compareKafkaSettings(keptNodes));
    FieldDifferences.between(was, now, "spec", "template").stream()
        .filter(detail -> !isNewKafkaImage(detail))
        .forEach(details::add);
    if (Transitions.changesPodTemplate(was, now) && !before.isStopped() && !after.isStopped()) {
      if (details.isEmpty()) {
        details.add(Detail.of("files", "changes a file that the pods mount"));
      }
      details.add(0, restart(keptNodes.size()));
    }
    List<String> lostVolumes = Keys.onlyIn(
        IndexedBundle.pvcTemplatesOf(was).keySet(),
        IndexedBundle.pvcTemplatesOf(now).keySet());
    for (String volume : lostVolumes) {
      details.add(0, Detail.removed("volume", volume, "loses the data on the volume " + volume));
    }
    if (details.isEmpty()) {
      return Optional.empty();
    }
    Section section = lostVolumes.isEmpty() ? Section.CLUSTER : Section.DELETES_RECORDS;
    return Optional.of(
        Change.named(section, Action.CHANGE, Subject.STATEFUL_SET, now.name(), details));
  }

  private boolean isNewKafkaImage(Detail detail) {
    return ObjectChanges.isKafkaImage(detail.before(), before)
        && ObjectChanges.isKafkaImage(detail.after(), after);
  }

  private Detail restart(int pods) {
    String description = pods == 1 ? "restarts 1 pod" : "restarts " + pods + " pods, one at a time";
    if (after.nodes().size() == 1) {
      description += ", so Kafka is unavailable for that time";
    }
    return Detail.added("restarts", Integer.toString(pods), description);
  }

  /** Returns the changes of the image and the config properties, once for all given nodes. */
  private Collection<Detail> compareKafkaSettings(List<KafkaNode> nodes) {
    Map<String, Detail> byDescription = new LinkedHashMap<>();
    for (KafkaNode now : nodes) {
      KafkaNode was = before.nodes().get(now.podName());
      List<Detail> details = new ArrayList<>(Detail.between(imageOf(was), imageOf(now)));
      Map<String, String> formerConfig = configOf(was);
      for (Detail detail : Detail.between(formerConfig, configOf(now))) {
        details.add(
            showsValues(detail, now)
                ? LimitEffects.describe(detail, formerConfig)
                : detail.withoutValues());
      }
      compareSpaceGuard(was, now).ifPresent(details::add);
      details.forEach(detail -> byDescription.putIfAbsent(detail.description(), detail));
    }
    return byDescription.values();
  }

  private static Optional<Detail> compareSpaceGuard(KafkaNode was, KafkaNode now) {
    boolean rejects = now.agent().runs(AgentPart.SPACE_GUARD);
    if (was.agent().runs(AgentPart.SPACE_GUARD) == rejects
        || now.agent().stateOf(AgentPart.SPACE_GUARD) == Agent.State.UNKNOWN
        || !was.isBroker()
        || !now.isBroker()) {
      return Optional.empty();
    }
    return Optional.of(
        new Detail(
            KafkaSpec.REJECT_WRITES_ON_FULL_DISKS.name(),
            Optional.of(Boolean.toString(!rejects)),
            Optional.of(Boolean.toString(rejects)),
            rejects
                ? "rejects writes while disks are almost full"
                : "no longer rejects writes while disks are almost full, so a broker exits when its disk is full"));
  }

  private static Map<String, String> imageOf(KafkaNode node) {
    return Map.of("image", node.container().image().text());
  }

  private static Map<String, String> configOf(KafkaNode node) {
    Map<String, String> config = new HashMap<>();
    for (NodeProperty property : node.declaredConfig().allProperties()) {
      config.put(property.name(), property.rawValue());
    }
    return config;
  }

  /**
   * Returns false for long values, passwords, and the properties of plugins, whose type is unknown.
   */
  private static boolean showsValues(Detail detail, KafkaNode node) {
    boolean isShort = detail.before().orElse("").length() <= MAX_SHOWN_VALUE_LENGTH
        && detail.after().orElse("").length() <= MAX_SHOWN_VALUE_LENGTH;
    return isShort
        && node.declaredConfig()
            .catalogue()
            .findBrokerProperty(ListenerOption.withoutPrefixOfLimit(detail.property()))
            .filter(option -> !option.isPassword())
            .isPresent();
  }
}
