package io.github.kafkak3s.lint.rules.options;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.kafka.KafkaOption;
import io.github.kafkak3s.core.kafka.ListenerAddress;
import io.github.kafkak3s.core.kafka.StartupConfigChecks;
import io.github.kafkak3s.core.kafka.Voter;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.KafkaNodeConfig;
import io.github.kafkak3s.manifests.nodes.NodeProperty;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Checks a properties file that only {@code kafka-storage format} reads. That tool validates the
 * file just as a broker does (tested with 3.9.2 and 4.3.1).
 */
record FormatConfigCheck(KafkaNodeConfig options, Reporter reporter) {
  private static final String CONTROLLER_LISTENER_NAMES = "controller.listener.names";
  private static final String VOTERS = "controller.quorum.voters";

  static void check(KafkaNode node, Reporter reporter) {
    if (node.formatCommand().options().isPresent() && !node.usesZooKeeper()) {
      new FormatConfigCheck(node.formatCommand().options().get(), reporter).checkProperties(node);
    }
  }

  private void checkProperties(KafkaNode node) {
    for (NodeProperty setting : options.allProperties()) {
      options
          .catalogue()
          .findBrokerProperty(setting.name())
          .ifPresent(known -> checkValue(setting, known));
    }
    for (StartupConfigChecks.FailedCheck rejection : StartupConfigChecks.findFailures(
        options.catalogue().release(),
        options::longValue,
        option -> options.findExplicit(option).isPresent())) {
      NodeProperty setting = options.findFirstExplicit(rejection.options()).orElseThrow();
      report(setting.keyLocation(), String.join(" and ", rejection.options()), rejection.help());
    }
    reportIfMissing("process.roles", "process.roles=broker,controller");
    if (options.findExplicit("broker.id").isEmpty()) {
      reportIfMissing("node.id", "node.id with the same value that Kafka starts with");
    }
    List<String> roles = options.listValue("process.roles").orElse(List.of());
    checkWildcardAddress(roles.contains("broker"), node.rejectsWildcardControllerListener());
    if (roles.contains("controller")) {
      checkControllerSettings();
    }
  }

  private void checkValue(NodeProperty setting, KafkaOption known) {
    setting.value().flatMap(known::findProblem).ifPresent(problem -> {
      String text = setting.name() + ": " + problem;
      // Baselines identify this finding by its original wording.
      String identity = text.replace(" is not one of ", " is none of ") + " (" + known.type() + ")";
      report(setting.keyLocation(), text, "correct the value").about(identity);
    });
  }

  private void reportIfMissing(String option, String value) {
    if (options.isDefinitelyUnset(option)) {
      report(options.locationForMissingProperty(), option + " is not set", "add " + value);
    }
  }

  /**
   * Reports a listener that is advertised as 0.0.0.0. Without {@code advertised.listeners}, Kafka
   * advertises the values of {@code listeners}.
   */
  private void checkWildcardAddress(boolean isBroker, boolean isAlsoController) {
    Optional<NodeProperty> advertised = options.findExplicit("advertised.listeners");
    List<String> named =
        listenerAddressesOf(advertised).stream().map(ListenerAddress::name).toList();
    for (Optional<NodeProperty> setting : List.of(advertised, options.findExplicit("listeners"))) {
      for (ListenerAddress address : listenerAddressesOf(setting)) {
        boolean isAdvertised = setting.equals(advertised)
            || (controllerListenerNames().contains(address.name())
                ? isAlsoController && !named.contains(address.name())
                : isBroker && advertised.isEmpty());
        if (address.host().equals("0.0.0.0") && isAdvertised) {
          report(
              setting.get().keyLocation(),
              "%s is advertised, to which no client can connect".formatted(address),
              "set advertised.listeners, or remove the host from the listener, as in %s://:%s"
                  .formatted(address.name(), address.port()));
          return;
        }
      }
    }
  }

  private static List<ListenerAddress> listenerAddressesOf(Optional<NodeProperty> setting) {
    return setting.map(NodeProperty::parseListenerAddresses).orElse(List.of());
  }

  private void checkControllerSettings() {
    reportIfMissing(CONTROLLER_LISTENER_NAMES, CONTROLLER_LISTENER_NAMES + "=CONTROLLER");
    Optional<NodeProperty> listeners = options.findExplicit("listeners");
    List<String> bound =
        listenerAddressesOf(listeners).stream().map(ListenerAddress::name).toList();
    if (!controllerListenerNames().isEmpty()
        && !bound.isEmpty()
        && Collections.disjoint(bound, controllerListenerNames())) {
      report(
          listeners.orElseThrow().keyLocation(),
          "listeners contains no listener from " + CONTROLLER_LISTENER_NAMES,
          "add the controller listener to listeners");
    }
    Optional<List<Voter>> voters =
        options.findExplicit(VOTERS).flatMap(NodeProperty::value).flatMap(Voter::parseAll);
    Optional<Long> id = options.longValue("node.id");
    if (voters.isPresent()
        && id.isPresent()
        && voters.get().stream().noneMatch(voter -> voter.id() == id.get())) {
      report(
          options.findExplicit(VOTERS).orElseThrow().keyLocation(),
          "the controller %s is not among the voters".formatted(id.get()),
          "add this controller to " + VOTERS);
    }
  }

  private List<String> controllerListenerNames() {
    return options.listValue(CONTROLLER_LISTENER_NAMES).orElse(List.of()).stream()
        .map(name -> name.toUpperCase(Locale.ROOT))
        .toList();
  }

  /** Reports a problem. Its text is part of the fingerprint. */
  private Reporter.FindingBuilder report(SourceLocation location, String problem, String help) {
    return reporter
        .at(location, "the properties file that kafka-storage format reads is invalid: " + problem)
        .consequence(
            "kafka-storage format fails, the disk stays unformatted, and Kafka never starts")
        .help(help)
        .about(problem);
  }
}
