package io.github.kafkak3s.operations.importer.comparison;

import io.github.kafkak3s.operations.importer.comparison.ClusterFacts.ListenerFacts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/** Compares the listeners that clients can use. */
final class ListenerComparison {
  private static final List<String> LISTENERS = List.of("spec", "listeners");

  private ListenerComparison() {}

  static List<Difference> compare(List<ListenerFacts> before, List<ListenerFacts> after) {
    List<ListenerFacts> unmatched = new ArrayList<>(after);
    // The generated NetworkPolicy closes the inter-broker listener to clients.
    unmatched.removeIf(ListenerFacts::isInterBroker);
    List<Difference> differences = new ArrayList<>();
    for (ListenerFacts old : before) {
      Optional<ListenerFacts> imported = unmatched.stream()
          .filter(each -> each.port() == old.port())
          .findFirst()
          .or(() -> unmatched.stream()
              .filter(each -> each.isExternal() && each.name().equalsIgnoreCase(old.name()))
              .findFirst());
      imported.ifPresent(unmatched::remove);
      String now = imported.map(ListenerComparison::describe).orElse("removed");
      if (!now.equals(describe(old))) {
        Harm harm = old.isInterBroker() && imported.isEmpty() && before.size() > 1
            ? Harm.OTHER
            : Harm.CLIENTS;
        differences.add(new Difference(
            harm,
            LISTENERS,
            Difference.describeChange("The listener " + old.name(), describe(old), now)));
      }
    }
    for (ListenerFacts added : unmatched) {
      differences.add(new Difference(
          Harm.OTHER,
          LISTENERS,
          "The new listener %s is %s".formatted(added.name(), describe(added))));
    }
    return differences;
  }

  /**
   * Finds the Services that keep their name but gain or lose their cluster IP, which is immutable.
   */
  static List<Difference> compareServices(
      Map<String, Boolean> wasHeadless, Map<String, Boolean> isHeadless) {
    return wasHeadless.keySet().stream()
        .filter(name ->
            isHeadless.containsKey(name) && !isHeadless.get(name).equals(wasHeadless.get(name)))
        .map(name -> new Difference(
            Harm.CLIENTS,
            List.of("metadata"),
            "The Service %s is %s headless, and clusterIP cannot be changed in place. Delete the old Service before you apply the bundle, or rename the cluster"
                .formatted(name, isHeadless.get(name) ? "now" : "no longer")))
        .toList();
  }

  private static String describe(ListenerFacts listener) {
    List<String> properties =
        new ArrayList<>(List.of("port " + listener.port(), listener.protocol().toString()));
    properties.addAll(new TreeSet<>(listener.mechanisms()));
    if (listener.requiresCertificate()) {
      properties.add("client certificates");
    }
    return (listener.isExternal() ? "external" : "internal") + " (" + String.join(", ", properties)
        + ")";
  }
}
