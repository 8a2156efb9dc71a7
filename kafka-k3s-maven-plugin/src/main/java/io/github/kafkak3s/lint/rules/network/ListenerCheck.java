package io.github.kafkak3s.lint.rules.network;

import io.github.kafkak3s.core.diagnostics.Place;
import io.github.kafkak3s.core.kafka.KafkaImage;
import io.github.kafkak3s.core.kafka.ListenerAddress;
import io.github.kafkak3s.core.kafka.SecurityProtocol;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.dns.HostForm;
import io.github.kafkak3s.manifests.nodes.JvmPort;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.NodeListener;
import io.github.kafkak3s.manifests.nodes.NodeOption;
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
  private static final String MAP = "listener.security.protocol.map";
  private static final String CONTROLLERS = "controller.listener.names";
  private static final String INTER_BROKER = "inter.broker.listener.name";
  private static final String PROTOCOL = "security.inter.broker.protocol";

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
              "give them different names");
        } else if (shareSocket(other.bind(), listener.bind())) {
          report(
              locationOfProperty(LISTENERS),
              "the listeners %s and %s both use port %s"
                  .formatted(other.name(), listener.name(), listener.bind().port()),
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
  private static boolean shareSocket(ListenerAddress one, ListenerAddress other) {
    boolean areSeparate = HostForm.isAddress(one.host())
        && HostForm.isAddress(other.host())
        && (one.host().indexOf(':') < 0) != (other.host().indexOf(':') < 0);
    return one.port() == other.port() && one.port() != 0 && !areSeparate;
  }

  private void checkJvmPorts() {
    List<JvmPort> before = new ArrayList<>();
    for (JvmPort port : JvmPort.of(node)) {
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
            port.place(),
            "%s and %s of %s use the same port, %s"
                .formatted(port.owner().displayName(), other, node.podName(), port.number()))
        .consequence("Kafka exits with \"Address already in use\"")
        .help("set another port for one of them");
  }

  private void checkRoles() {
    for (NodeListener listener : node.listeners()) {
      if (listener.isController() && !node.isController()) {
        report(
            locationOfProperty(LISTENERS),
            "%s is only a broker, but listens on %s, which is in %s"
                .formatted(node.podName(), listener.name(), CONTROLLERS),
            "remove the listener, or add controller to process.roles");
      } else if (!listener.isController()
          && !node.isBroker()
          && node.declared().findExplicit(CONTROLLERS).isPresent()
          && node.declared().list(CONTROLLERS).isPresent()) {
        report(
            locationOfProperty(LISTENERS),
            "%s is only a controller, but listens on %s, which is not in %s"
                .formatted(node.podName(), listener.name(), CONTROLLERS),
            "remove the listener, or add it to controller.listener.names");
      }
    }
  }

  private void checkProtocolMap() {
    Optional<NodeOption> written = node.declared().findExplicit(MAP);
    Optional<List<String>> pairs = node.declared().list(MAP);
    // Without a protocol map, this check needs controller.listener.names, so skip it if that
    // property is missing. KK4009 reports that case.
    boolean isKnown = written.isPresent()
        || node.declared().lacks(MAP)
            && node.image() != KafkaImage.BITNAMI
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
            locationOfProperty(MAP),
            "%s contains %s, but %s is not a security protocol"
                .formatted(MAP, pair.trim(), protocol),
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
          locationOfProperty(written.isPresent() ? MAP : LISTENERS),
          written.isPresent()
              ? "%s has no protocol for the listener %s".formatted(MAP, name)
              : "the listener name %s is not a security protocol, and %s is not set"
                  .formatted(name, MAP),
          "add %s:PLAINTEXT, or another protocol, to %s".formatted(name, MAP));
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
    Optional<NodeOption> written = node.declared().findExplicit(INTER_BROKER);
    Optional<NodeOption> protocol = node.declared().findExplicit(PROTOCOL);
    if (written.isPresent() && protocol.isPresent()) {
      report(
          locationOfProperty(PROTOCOL),
          "%s and %s are both set".formatted(INTER_BROKER, PROTOCOL),
          "remove " + PROTOCOL);
      return;
    }
    boolean isKnown =
        written.isPresent() || node.declared().complete() && node.image() != KafkaImage.BITNAMI;
    Optional<String> value = node.declared().value(INTER_BROKER);
    if (value.isEmpty() && written.isEmpty()) {
      value = node.declared().value(PROTOCOL);
    }
    if (!isKnown || value.isEmpty()) {
      return;
    }
    String name = toUpperCase(value.get().trim());
    Place place = locationOfProperty(
        written.isPresent() ? INTER_BROKER : protocol.isPresent() ? PROTOCOL : LISTENERS);
    String setting = written.isPresent()
        ? "%s is %s".formatted(INTER_BROKER, name)
        : "%s is not set and defaults to %s".formatted(INTER_BROKER, name);
    List<String> usable = new ArrayList<>();
    for (NodeListener listener : node.listeners()) {
      if (!listener.isController()) {
        usable.add(listener.name());
      }
    }
    List<String> advertised = listenerNamesIn(ADVERTISED);
    if (controllerListenerNames().contains(name)) {
      report(
          place,
          "%s, which is the controllers' listener".formatted(setting),
          "set %s to a listener of the brokers".formatted(INTER_BROKER));
    } else if (!usable.contains(name)) {
      report(
          place,
          "%s, but the listeners of %s are %s"
              .formatted(setting, node.podName(), String.join(", ", usable)),
          "set %s to one of them".formatted(INTER_BROKER));
    } else if (node.declared().findExplicit(ADVERTISED).isPresent()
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
      Optional<String> mechanism = node.declared().value(option).map(String::trim);
      boolean isWrong = node.isInterNodeListener(listener)
          && listener.isSasl()
          && node.image() != KafkaImage.BITNAMI
          && mechanism.isPresent()
          && (!listener.isController() || node.declared().lacks(option));
      Optional<List<String>> enabled = isWrong ? node.mechanisms(listener) : Optional.empty();
      if (enabled.isPresent() && !enabled.get().contains(mechanism.get())) {
        boolean isExplicit = node.declared().findExplicit(option).isPresent();
        report(
            locationOfProperty(isExplicit ? option : LISTENERS),
            "%s is %s, but the listener %s of %s accepts only %s"
                .formatted(
                    option + (isExplicit ? "" : " (by default)"),
                    mechanism.get(),
                    listener.name(),
                    node.podName(),
                    String.join(", ", enabled.get())),
            "set %s to one of them".formatted(option));
      }
    }
  }

  private List<String> controllerListenerNames() {
    return node.declared().list(CONTROLLERS).orElse(List.of()).stream()
        .map(ListenerCheck::toUpperCase)
        .toList();
  }

  private List<String> listenerNamesIn(String option) {
    List<ListenerAddress> addresses =
        node.declared().withDefaults(option).map(NodeOption::addresses).orElse(List.of());
    return addresses.stream().map(ListenerAddress::name).toList();
  }

  private Place locationOfProperty(String option) {
    Optional<NodeOption> fact = node.declared().withDefaults(option);
    return fact.isPresent() ? fact.get().keyPlace() : node.declared().placeOfAbsent();
  }

  private void report(Place place, String message, String help) {
    reporter
        .at(place, message)
        .consequence("Kafka exits before it opens a port")
        .help(help);
  }

  private static String toUpperCase(String text) {
    return text.toUpperCase(Locale.ROOT);
  }
}
