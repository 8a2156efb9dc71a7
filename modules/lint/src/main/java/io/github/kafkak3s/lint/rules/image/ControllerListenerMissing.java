package io.github.kafkak3s.lint.rules.image;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.kafka.ListenerAddress;
import io.github.kafkak3s.lint.LintRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.KafkaNodeConfig;
import io.github.kafkak3s.manifests.nodes.NodeListener;
import io.github.kafkak3s.manifests.nodes.NodeProperty;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * KK4009: reports a controller that does not open its controller listener, and a broker that does
 * not name it.
 */
public final class ControllerListenerMissing implements LintRule {
  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    Set<SourceLocation> reported = new HashSet<>();
    for (KafkaNode node : bundle.nodes()) {
      if (node.isController() && node.effectiveConfig().isComplete() && areListenersKnown(node)) {
        checkControllerListener(node.effectiveConfig(), node, reported, reporter);
      } else if (!node.isController() && node.index() == 0 && !node.mayRunBitnamiEntrypoint()) {
        checkDedicatedBroker(node, reporter);
      }
    }
  }

  /** A broker uses the name to look up the security protocol for its connection to the quorum. */
  private static void checkDedicatedBroker(KafkaNode node, Reporter reporter) {
    String property = "controller.listener.names";
    KafkaNodeConfig config = node.effectiveConfig();
    boolean hasNoName = config.isDefinitelyUnset(property)
        || config.listValue(property).filter(List::isEmpty).isPresent();
    if (!hasNoName || !config.listValue("process.roles").equals(Optional.of(List.of("broker")))) {
      return;
    }
    String name = reporter.bundle().clusterOf(node).stream()
        .flatMap(cluster -> cluster.controllers().stream())
        .flatMap(controller -> controller.listeners().stream())
        .filter(NodeListener::isController)
        .map(NodeListener::name)
        .findFirst()
        .orElse("CONTROLLER");
    reporter
        .at(
            config.locationOf(property),
            "%s is a broker in KRaft mode, but %s has no value".formatted(node.podName(), property))
        .about(property)
        .causedBy(ForeignImageVariable.findCausingRuleId(node, property))
        .consequence(
            "Kafka exits at startup, because a broker needs this name to connect to the controllers")
        .help("set %s=%s. Do not add this listener to listeners".formatted(property, name));
  }

  /**
   * Returns whether the node's listeners are known. The default listeners of bitnami/kafka depend
   * on the image tag, so for that image the listeners are known only if they are set explicitly.
   */
  private static boolean areListenersKnown(KafkaNode node) {
    return !node.mayRunBitnamiEntrypoint()
        || node.effectiveConfig().findExplicit("listeners").isPresent()
            && node.effectiveConfig().findExplicit("controller.listener.names").isPresent();
  }

  private static void checkControllerListener(
      KafkaNodeConfig options, KafkaNode node, Set<SourceLocation> reported, Reporter reporter) {
    Optional<NodeProperty> written =
        options.findExplicitOrImageDefault("controller.listener.names");
    Optional<List<String>> names = options.listValue("controller.listener.names");
    Optional<List<ListenerAddress>> listeners =
        options.value("listeners").flatMap(ListenerAddress::parseAll);
    if (listeners.isEmpty() || written.isPresent() && names.isEmpty()) {
      return;
    }
    List<String> bound = listeners.get().stream().map(ListenerAddress::name).toList();
    // Compare case-sensitively, because Kafka converts listener names to upper case everywhere
    // except in controller.listener.names.
    if (!Collections.disjoint(bound, names.orElse(List.of()))) {
      return;
    }
    boolean isCase = names.orElse(List.of()).stream()
        .anyMatch(name -> bound.contains(name.toUpperCase(Locale.ROOT)));
    SourceLocation location = options
        .findExplicitOrImageDefault("listeners")
        .filter(option -> option.isExplicit() && !isCase)
        .or(() -> written)
        .map(NodeProperty::definitionLocation)
        .orElse(options.locationForMissingProperty());
    if (!reported.add(location)) {
      return;
    }
    Optional<String> unnamed =
        names.isEmpty() ? findUnadvertisedListener(bound, options) : Optional.empty();
    Reporter.FindingBuilder report = reporter
        .at(
            location,
            unnamed.isPresent()
                ? node.podName() + " is a controller, but controller.listener.names is not set"
                : "%s is a controller, but it listens only on %s, and controller.listener.names is %s"
                    .formatted(
                        node.podName(),
                        bound.isEmpty() ? "nothing" : String.join(", ", bound),
                        names.map(each -> String.join(", ", each)).orElse("not set")))
        .consequence(
            "Kafka exits at startup with \"controller.listener.names must contain at least one value appearing in the 'listeners' configuration\"")
        .help(
            isCase
                ? "write the names in upper case in controller.listener.names"
                : unnamed
                    .map(name -> "set controller.listener.names=" + name)
                    .orElse(
                        "add CONTROLLER://:9093 to listeners, and add CONTROLLER to controller.listener.names"));
    node.declaredConfig()
        .findExplicit("controller.listener.names")
        .filter(option -> written.isEmpty())
        .ifPresent(option -> report.related(
            option.keyLocation(), "the setting is here, but Kafka does not read it"));
  }

  /**
   * Returns the first listener that is not advertised, which is presumably the controller listener.
   */
  private static Optional<String> findUnadvertisedListener(
      List<String> listenerNames, KafkaNodeConfig options) {
    Optional<List<ListenerAddress>> advertised =
        options.value("advertised.listeners").flatMap(ListenerAddress::parseAll);
    return advertised.isEmpty()
        ? Optional.empty()
        : listenerNames.stream()
            .filter(
                name -> advertised.get().stream().noneMatch(each -> each.name().equals(name)))
            .findFirst();
  }
}
