package io.github.kafkak3s.lint.rules.network;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.kafka.ListenerAddress;
import io.github.kafkak3s.core.kafka.SecurityProtocol;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.dns.HostSyntax;
import io.github.kafkak3s.manifests.nodes.JvmPort;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.NodeListener;
import io.github.kafkak3s.manifests.nodes.NodeProperty;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** Validates the listeners of one Kafka node the same way as {@code KafkaConfig.validateValues}. */
record ListenerCheck(KafkaNode node, Reporter reporter) {
  private static final String LISTENERS = "listeners";
  private static final String ADVERTISED = "advertised.listeners";
  private static final String PROTOCOL_MAP = "listener.security.protocol.map";
  private static final String CONTROLLER_LISTENER_NAMES = "controller.listener.names";
  private static final String INTER_BROKER_LISTENER_NAME = "inter.broker.listener.name";
  private static final String INTER_BROKER_PROTOCOL = "security.inter.broker.protocol";

  void check() {
    checkPorts();
    checkJvmPorts();
    checkRoles();
    checkProtocolMap();
    if (node.isBroker()) {
      checkAdvertisedListeners();
      checkInterBrokerListener();
    }
    checkSaslMechanisms();
  }

  private void checkPorts() {
    List<NodeListener> before = new ArrayList<>();
    for (NodeListener listener : node.listeners()) {
      for (NodeListener other : before) {
        if (other.name().equals(listener.name())) {
          report(
              locationOfProperty(LISTENERS),
              "two listeners are named " + listener.name(),
              "give the two listeners different names");
        } else if (haveConflictingPorts(other.bindAddress(), listener.bindAddress())) {
          report(
              locationOfProperty(LISTENERS),
              "the listeners %s and %s both use port %s"
                  .formatted(
                      other.name(), listener.name(), listener.bindAddress().port()),
              "set a different port for each listener");
        }
      }
      before.add(listener);
    }
  }

  /**
   * Returns whether two listeners conflict. Listeners may share a port only if one has an IPv4
   * address and the other an IPv6 address (KIP-797).
   */
  private static boolean haveConflictingPorts(ListenerAddress one, ListenerAddress other) {
    boolean areSeparate = HostSyntax.isIpAddress(one.host())
        && HostSyntax.isIpAddress(other.host())
        && (one.host().indexOf(':') < 0) != (other.host().indexOf(':') < 0);
    return one.port() == other.port() && one.port() != 0 && !areSeparate;
  }

  private void checkJvmPorts() {
    List<JvmPort> before = new ArrayList<>();
    for (JvmPort port : JvmPort.findAllIn(node)) {
      Optional<NodeListener> listener = node.listenerAt(port.number());
      if (listener.isPresent()) {
        reportPortConflict(port, "the listener " + listener.get().name());
      }
      for (JvmPort other : before) {
        if (other.number() == port.number() && other.owner() != port.owner()) {
          reportPortConflict(port, other.owner().displayName());
          break;
        }
      }
      before.add(port);
    }
  }

  private void reportPortConflict(JvmPort port, String other) {
    reporter
        .at(
            port.location(),
            "%s and %s of %s use the same port, %s"
                .formatted(port.owner().displayName(), other, node.podName(), port.number()))
        .consequence("Kafka exits with \"Address already in use\"")
        .help("change one of the two ports");
  }

  private void checkRoles() {
    for (NodeListener listener : node.listeners()) {
      if (listener.isController() && !node.isController()) {
        report(
            locationOfProperty(LISTENERS),
            "%s has only the broker role, but it opens the listener %s, which %s reserves for controllers"
                .formatted(node.podName(), listener.name(), CONTROLLER_LISTENER_NAMES),
            "remove the listener, or add controller to process.roles");
      } else if (!listener.isController()
          && !node.isBroker()
          && node.declaredConfig().findExplicit(CONTROLLER_LISTENER_NAMES).isPresent()
          && node.declaredConfig().listValue(CONTROLLER_LISTENER_NAMES).isPresent()) {
        report(
            locationOfProperty(LISTENERS),
            "%s has only the controller role, but it opens the listener %s, which is not in %s"
                .formatted(node.podName(), listener.name(), CONTROLLER_LISTENER_NAMES),
            "remove the listener, or add it to controller.listener.names");
      }
    }
  }

  private void checkProtocolMap() {
    Optional<NodeProperty> written = node.declaredConfig().findExplicit(PROTOCOL_MAP);
    Optional<List<String>> pairs = node.declaredConfig().listValue(PROTOCOL_MAP);
    // Without a protocol map, this check needs controller.listener.names, so skip it if that
    // property is missing. KK4009 reports that case.
    boolean isKnown = written.isPresent()
        || node.declaredConfig().isDefinitelyUnset(PROTOCOL_MAP)
            && !node.mayRunBitnamiEntrypoint()
            && (!node.isController() || !controllerListenerNames().isEmpty());
    if (!isKnown || pairs.isEmpty()) {
      return;
    }
    Set<String> mapped = new HashSet<>();
    for (String pair : pairs.get()) {
      String protocol = toUpperCase(pair.substring(pair.lastIndexOf(':') + 1).trim());
      if (written.isPresent()
          && pair.indexOf(':') > 0
          && SecurityProtocol.findByName(protocol).isEmpty()) {
        report(
            locationOfProperty(PROTOCOL_MAP),
            "%s contains %s, but %s is not a security protocol"
                .formatted(PROTOCOL_MAP, pair.trim(), protocol),
            "use PLAINTEXT, SSL, SASL_PLAINTEXT or SASL_SSL after the colon");
        return;
      }
      mapped.add(toUpperCase(pair.substring(0, Math.max(pair.indexOf(':'), 0)).trim()));
    }
    List<String> names = new ArrayList<>();
    for (NodeListener listener : node.listeners()) {
      // Skip controller listeners if there is no protocol map, because Kafka then maps them to
      // PLAINTEXT (KIP-631).
      if (written.isPresent() || !listener.isController()) {
        names.add(listener.name());
      }
    }
    if (written.isPresent()) {
      for (String name : controllerListenerNames()) {
        if (!names.contains(name) && SecurityProtocol.findByName(name).isEmpty()) {
          names.add(name);
          break;
        }
      }
    }
    names.removeAll(mapped);
    if (!names.isEmpty()) {
      String name = names.get(0);
      report(
          locationOfProperty(written.isPresent() ? PROTOCOL_MAP : LISTENERS),
          written.isPresent()
              ? "%s has no protocol for the listener %s".formatted(PROTOCOL_MAP, name)
              : "the listener name %s is not a security protocol, and %s is not set"
                  .formatted(name, PROTOCOL_MAP),
          "add %s:PLAINTEXT to %s. Replace PLAINTEXT if the listener uses another protocol"
              .formatted(name, PROTOCOL_MAP));
    }
  }

  private void checkAdvertisedListeners() {
    List<String> listeners = listenerNamesIn(LISTENERS);
    List<String> unknown = new ArrayList<>(listenerNamesIn(ADVERTISED));
    unknown.removeAll(listeners);
    if (!unknown.isEmpty()) {
      report(
          locationOfProperty(ADVERTISED),
          "%s contains %s, but listeners has only %s"
              .formatted(ADVERTISED, unknown.get(0), String.join(", ", listeners)),
          "add %s to listeners, or correct the name".formatted(unknown.get(0)));
    }
  }

  private void checkInterBrokerListener() {
    Optional<NodeProperty> written = node.declaredConfig().findExplicit(INTER_BROKER_LISTENER_NAME);
    Optional<NodeProperty> protocol = node.declaredConfig().findExplicit(INTER_BROKER_PROTOCOL);
    if (written.isPresent() && protocol.isPresent()) {
      report(
          locationOfProperty(INTER_BROKER_PROTOCOL),
          "%s and %s are both set".formatted(INTER_BROKER_LISTENER_NAME, INTER_BROKER_PROTOCOL),
          "remove " + INTER_BROKER_PROTOCOL);
      return;
    }
    boolean isKnown = written.isPresent()
        || node.declaredConfig().isComplete() && !node.mayRunBitnamiEntrypoint();
    Optional<String> value = node.declaredConfig().value(INTER_BROKER_LISTENER_NAME);
    if (value.isEmpty() && written.isEmpty()) {
      value = node.declaredConfig().value(INTER_BROKER_PROTOCOL);
    }
    if (!isKnown || value.isEmpty()) {
      return;
    }
    String name = toUpperCase(value.get().trim());
    SourceLocation location = locationOfProperty(
        written.isPresent()
            ? INTER_BROKER_LISTENER_NAME
            : protocol.isPresent() ? INTER_BROKER_PROTOCOL : LISTENERS);
    String setting = written.isPresent()
        ? "%s is %s".formatted(INTER_BROKER_LISTENER_NAME, name)
        : "%s is not set and defaults to %s".formatted(INTER_BROKER_LISTENER_NAME, name);
    List<String> usable = new ArrayList<>();
    for (NodeListener listener : node.listeners()) {
      if (!listener.isController()) {
        usable.add(listener.name());
      }
    }
    List<String> advertised = listenerNamesIn(ADVERTISED);
    if (controllerListenerNames().contains(name)) {
      report(
          location,
          "%s, but that listener is reserved for controllers".formatted(setting),
          "set %s to a listener of the brokers".formatted(INTER_BROKER_LISTENER_NAME));
    } else if (!usable.contains(name)) {
      report(
          location,
          "%s, but the listeners of %s are %s"
              .formatted(setting, node.podName(), String.join(", ", usable)),
          "set %s to one of these listeners".formatted(INTER_BROKER_LISTENER_NAME));
    } else if (node.declaredConfig().findExplicit(ADVERTISED).isPresent()
        && !advertised.isEmpty()
        && !advertised.contains(name)) {
      report(
          locationOfProperty(ADVERTISED),
          "%s, but advertised.listeners has only %s"
              .formatted(setting, String.join(", ", advertised)),
          "add %s to advertised.listeners".formatted(name));
    }
  }

  /**
   * Checks that the controller and inter-broker listeners accept the SASL mechanism with which the
   * Kafka nodes connect to them. The default mechanism is GSSAPI.
   */
  private void checkSaslMechanisms() {
    for (NodeListener listener : node.listeners()) {
      String option = "sasl.mechanism.%s.protocol"
          .formatted(listener.isController() ? "controller" : "inter.broker");
      Optional<String> mechanism = node.declaredConfig().value(option).map(String::trim);
      boolean isWrong = node.isInterNodeListener(listener)
          && listener.isSasl()
          && !node.mayRunBitnamiEntrypoint()
          && mechanism.isPresent()
          && (!listener.isController() || node.declaredConfig().isDefinitelyUnset(option));
      Optional<List<String>> enabled = isWrong ? node.saslMechanisms(listener) : Optional.empty();
      if (enabled.isPresent() && !enabled.get().contains(mechanism.get())) {
        boolean isExplicit = node.declaredConfig().findExplicit(option).isPresent();
        report(
            locationOfProperty(isExplicit ? option : LISTENERS),
            "%s is %s, but the listener %s of %s accepts only %s"
                .formatted(
                    option + (isExplicit ? "" : " (by default)"),
                    mechanism.get(),
                    listener.name(),
                    node.podName(),
                    String.join(", ", enabled.get())),
            "set %s to a mechanism that the listener accepts".formatted(option));
      }
    }
  }

  private List<String> controllerListenerNames() {
    return node.declaredConfig().listValue(CONTROLLER_LISTENER_NAMES).orElse(List.of()).stream()
        .map(ListenerCheck::toUpperCase)
        .toList();
  }

  private List<String> listenerNamesIn(String option) {
    List<ListenerAddress> addresses = node.declaredConfig()
        .findOrDefault(option)
        .map(NodeProperty::parseListenerAddresses)
        .orElse(List.of());
    return addresses.stream().map(ListenerAddress::name).toList();
  }

  private SourceLocation locationOfProperty(String option) {
    Optional<NodeProperty> fact = node.declaredConfig().findOrDefault(option);
    return fact.isPresent()
        ? fact.get().keyLocation()
        : node.declaredConfig().locationForMissingProperty();
  }

  private void report(SourceLocation location, String message, String help) {
    reporter
        .at(location, message)
        .consequence("Kafka exits before it opens a port")
        .help(help);
  }

  private static String toUpperCase(String text) {
    return text.toUpperCase(Locale.ROOT);
  }
}
