package io.github.kafkak3s.compiler.transition;

import static io.github.kafkak3s.core.diagnostics.TransitionRules.CLIENT_LISTENER_CHANGED;
import static io.github.kafkak3s.core.diagnostics.TransitionRules.SECRET_NEEDED;
import static io.github.kafkak3s.core.diagnostics.TransitionRules.TWO_PHASE_LISTENER_CHANGE;

import io.github.kafkak3s.compiler.transition.NodeListeners.Endpoint;
import io.github.kafkak3s.core.kafka.Role;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Checks listener changes. During a rolling restart, old and new Kafka nodes must still be able to
 * connect to each other.
 */
record ListenerTransitions(IndexedBundle before, IndexedBundle after, BreakingChanges breaking) {
  void checkChanges() {
    boolean isAlone = before.nodes().size() == 1 && after.nodes().size() == 1;
    for (Role role : Role.values()) {
      Optional<NodeListeners> was = listenersOfRole(before, role);
      Optional<NodeListeners> now = listenersOfRole(after, role);
      if (!isAlone
          && was.isPresent()
          && now.isPresent()
          && reportIfUnreachable(role, was.get(), now.get())) {
        return;
      }
    }
    firstNodeWithRole(before, Role.BROKER)
        .ifPresent(node -> listenersOfRole(after, Role.BROKER)
            .ifPresent(now -> compareClientListeners(node, now)));
  }

  private static Optional<KafkaNode> firstNodeWithRole(IndexedBundle cluster, Role role) {
    return cluster.nodes(role).values().stream().findFirst();
  }

  private static Optional<NodeListeners> listenersOfRole(IndexedBundle cluster, Role role) {
    return firstNodeWithRole(cluster, role).map(NodeListeners::of);
  }

  /**
   * Reports a finding if Kafka nodes with the given role would be unreachable during the rolling
   * restart. Returns whether a finding was reported.
   */
  private boolean reportIfUnreachable(Role role, NodeListeners was, NodeListeners now) {
    String old = was.listenerNameFor(role);
    String next = now.listenerNameFor(role);
    boolean isKnown =
        was.listenersByName().containsKey(old) && now.listenersByName().containsKey(next);
    if (!isKnown || now.hasSameListener(old, was) && was.hasSameListener(next, now)) {
      return false;
    }
    boolean isToTls = now.listenersByName().get(next).protocol().isEncrypted();
    String step = isToTls == was.hasSameListener(next, now) ? "open" : "used";
    breaking.reportChange(
        TWO_PHASE_LISTENER_CHANGE,
        was.location(),
        ("the %s listener changes from %s to %s in one step. During the rolling restart,"
                + " the restarted Kafka nodes cannot connect to the other Kafka nodes")
            .formatted(
                role == Role.BROKER ? "inter-broker" : "controller",
                was.describeListener(old),
                now.describeListener(next)),
        isToTls == was.listenersByName().get(old).protocol().isEncrypted()
            ? "in spec.listeners, go back to the previous name and port of the listener " + old
            : ("set spec.tls.plaintext to \"%s\" in this commit. To enable TLS, deploy three "
                    + "values of this field in order. (1) \"used\" adds the TLS listeners. (2) \"open\" switches the Kafka "
                    + "nodes to TLS. (3) \"closed\" removes the plaintext listeners. To disable TLS, "
                    + "reverse the order. Let every pod restart before you deploy the next value")
                .formatted(step));
    return true;
  }

  private void compareClientListeners(KafkaNode node, NodeListeners now) {
    NodeListeners was = NodeListeners.of(node);
    List<String> gone = new ArrayList<>();
    List<String> kept = new ArrayList<>();
    was.listenersByName().forEach((name, listener) -> {
      if (before.isClientPort(node, listener.port())) {
        (now.hasSameListener(name, was) ? kept : gone).add(name);
      }
    });
    if (!gone.isEmpty()) {
      String first = gone.get(0);
      String known = was.listenersByName().get(first).externalAddress();
      Optional<String> next = Optional.ofNullable(now.listenersByName().get(first))
          .map(Endpoint::externalAddress)
          .filter(to -> !to.equals(known));
      breaking.reportChange(
          CLIENT_LISTENER_CHANGED,
          was.location(),
          next.map(to -> describeAddressChange(first, known, to)
                  + ". Clients that use the old address can no longer connect")
              .orElse("the listener " + was.describeListener(first)
                  + " is removed or changed. Clients that use this listener can no longer"
                  + " connect to a broker once that broker has restarted"),
          kept.stream()
              .filter(name ->
                  was.listenersByName().get(name).externalAddress().isEmpty() == known.isEmpty())
              .findFirst()
              .map(name ->
                  "before you deploy this change, switch the affected clients to the listener "
                      + was.describeListener(name))
              .orElseGet(() -> helpForKeepingListener(first, was, now)));
    }
    checkCertificateHostNames(was, now);
  }

  /**
   * Returns help text on how to keep a listener that the change removes. A user can remove the
   * default client listener by accident, because declaring any client listener replaces it.
   */
  private static String helpForKeepingListener(String name, NodeListeners was, NodeListeners now) {
    Endpoint gone = was.listenersByName().get(name);
    boolean isReplaced = !now.listenersByName().containsKey(name)
        && gone.externalAddress().isEmpty()
        && now.listenersByName().values().stream()
            .anyMatch(each -> each.protocol().equals(gone.protocol()));
    return isReplaced
        ? "to keep the listener, add \"%s: {port: %s, for: clients}\" under spec.listeners"
            .formatted(name, gone.port())
        : "keep this listener for now, and add a second client listener in spec.listeners. "
            + "Change or remove the old listener only after all clients have switched to the new "
            + "one";
  }

  /**
   * Adds a manual step to renew the certificate if the change introduces external host names that
   * the existing certificate lacks.
   */
  private void checkCertificateHostNames(NodeListeners was, NodeListeners now) {
    Set<String> names = now.externalHostNames();
    names.removeAll(was.externalHostNames());
    Set<String> secrets = after.certificateSecretNames();
    secrets.retainAll(before.certificateSecretNames());
    secrets.retainAll(after.missingSecretNames());
    if (!names.isEmpty() && !secrets.isEmpty()) {
      breaking.addStep(
          SECRET_NEEDED,
          ("before you deploy this change, renew the certificate in the Secret \"%s\" so "
                  + "that it includes %s. Otherwise, external clients fail to verify the host name")
              .formatted(String.join(", ", secrets), String.join(", ", names)));
    }
  }

  private static String describeAddressChange(String listener, String from, String to) {
    if (to.isEmpty()) {
      return "the listener %s loses its external address %s".formatted(listener, from);
    }
    return from.isEmpty()
        ? "the listener %s moves from its internal address to the external address %s"
            .formatted(listener, to)
        : "the external address of listener %s changes from %s to %s".formatted(listener, from, to);
  }
}
