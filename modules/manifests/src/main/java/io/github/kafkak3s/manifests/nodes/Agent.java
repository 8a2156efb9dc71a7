package io.github.kafkak3s.manifests.nodes;

import io.github.kafkak3s.core.kafka.CertificateReload;
import io.github.kafkak3s.core.kafka.TokenValidation;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.shell.ShellText;
import io.github.kafkak3s.manifests.start.ProcessLaunch;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads which parts of {@code node.jar} are active in a Kafka pod, after all patches and JVM
 * options. Use {@link #runs} before promising a protection, and {@link #lacks} before reporting its
 * absence, because both are false for an unknown part.
 */
public final class Agent {
  /** The environment variable that enables {@link AgentPart#PORT}. */
  public static final String PORT_VARIABLE = "USAGE_PORT";

  private static final Pattern JVM_OPTION = Pattern.compile("-javaagent:[^=]*/node\\.jar=.*");

  /** Whether a part is active. A conjunction has the lowest state of its operands. */
  public enum State {
    INACTIVE,
    UNKNOWN,
    ACTIVE;

    private static State of(boolean isActive) {
      return isActive ? ACTIVE : INACTIVE;
    }

    private State and(State other) {
      return compareTo(other) <= 0 ? this : other;
    }

    private State or(State other) {
      return compareTo(other) >= 0 ? this : other;
    }
  }

  /** The value of each environment variable; the empty text if it is unset. */
  private final Function<String, ShellText> variables;

  /** Whether the pod's files and Kafka's config have what a part needs. */
  private final Function<AgentPart, State> configuration;

  /** The JVM options in the form of {@link ShellText#raw}. */
  private final List<String> options;

  private Agent(
      Map<String, ShellText> setVariables,
      boolean areAllKnown,
      Function<AgentPart, State> configuration) {
    this.variables = name ->
        setVariables.getOrDefault(name, areAllKnown ? ShellText.of("") : ShellText.unknown());
    this.configuration = configuration;
    // Of the variables that an unreadable source might set, only KAFKA_OPTS counts. Otherwise, any
    // envFrom would make all parts unknown.
    this.options = JvmOptionVariables.NAMES.stream()
        .filter(name -> setVariables.containsKey(name) || name.equals("KAFKA_OPTS"))
        .flatMap(name -> Stream.of(variables.apply(name).raw().split("\\s+")))
        .filter(option -> !option.isEmpty())
        .toList();
  }

  static Agent of(KafkaNode node) {
    Map<String, ShellText> variables = new HashMap<>();
    node.environment().all().forEach(each -> variables.put(each.name(), each.text()));
    boolean areAllKnown = node.environment().isComplete()
        && node.resolvedPod().mainLaunch().kind() != ProcessLaunch.Kind.UNKNOWN;
    return new Agent(variables, areAllKnown, part -> State.of(isConfigured(node, part)));
  }

  /**
   * Reads the Kafka container of a live pod, which may be older than the manifests. The parts that
   * depend on the pod's files are never known to be active.
   */
  public static Agent ofLivePod(K8sObject pod) {
    return pod.node().itemsAt("spec", "containers").stream()
        .filter(container -> container.textAt("name").equals("kafka"))
        .findFirst()
        .map(Agent::ofLiveContainer)
        .orElseGet(() -> new Agent(Map.of(), false, part -> State.INACTIVE));
  }

  private static Agent ofLiveContainer(YamlNode container) {
    Map<String, ShellText> variables = new HashMap<>();
    for (YamlNode entry : container.itemsAt("env")) {
      variables.put(
          entry.textAt("name"),
          entry.at("valueFrom") == null
              ? ShellText.of(entry.textAt("value"))
              : ShellText.unknown());
    }
    List<String> command = container.textsAt("command");
    command.stream()
        .map(word -> word.split("=", 2))
        .filter(assignment -> assignment.length == 2)
        .forEach(assignment -> variables.put(assignment[0], ShellText.of(assignment[1])));
    boolean startsKafkaDirectly =
        command.stream().anyMatch(word -> word.matches("\\S*/kafka-server-start(\\.sh)?"));
    boolean namesEngineFactory = container.textsAt("args").stream()
        .anyMatch(word -> word.endsWith("=" + CertificateReload.ENGINE_FACTORY_CLASS));
    return new Agent(variables, startsKafkaDirectly, part -> switch (part) {
      case CERTIFICATE_RELOAD -> State.of(namesEngineFactory);
      case PEER_ADDRESSES, SPACE_GUARD, LOG_GUARD, TOKEN_VALIDATOR, FORMAT_GUARD -> State.UNKNOWN;
      default -> State.ACTIVE;
    });
  }

  private static boolean isConfigured(KafkaNode node, AgentPart part) {
    return switch (part) {
      case PEER_ADDRESSES -> node.container().mountOf(PeerHostsFile.MOUNT_PATH).isPresent();
      case SPACE_GUARD -> node.isBroker() && node.effectiveConfig().spaceGuard().isPresent();
      case LOG_GUARD -> policyListsBrokers(node);
      case CERTIFICATE_RELOAD -> node.reloadsCertificates();
      case TOKEN_VALIDATOR ->
        node.effectiveConfig().allProperties().stream()
            .anyMatch(each -> each.rawValue().equals(TokenValidation.HANDLER_CLASS));
      case FORMAT_GUARD -> node.formatCommand().guard() == FormatCommand.EmptyDiskGuard.CONTROLLERS;
      default -> true;
    };
  }

  private static boolean policyListsBrokers(KafkaNode node) {
    return node.files().stream()
        .filter(file -> file.key().equals(FormatReader.FORMAT_POLICY_KEY))
        .flatMap(file -> file.text().text().valueIfKnown().stream())
        .flatMap(String::lines)
        .anyMatch(line -> line.startsWith(NewDiskProtection.BROKER_KEY_PREFIX));
  }

  /** Returns whether a JVM option loads {@code node.jar} as a Java agent. */
  public static boolean isLoadedBy(String jvmOption) {
    return JVM_OPTION.matcher(jvmOption).matches();
  }

  /** Returns whether a part is known to be active on all the given nodes. */
  public static boolean runsOnAll(List<KafkaNode> nodes, AgentPart part) {
    return nodes.stream().allMatch(node -> node.agent().runs(part));
  }

  public boolean runs(AgentPart part) {
    return stateOf(part) == State.ACTIVE;
  }

  public boolean lacks(AgentPart part) {
    return stateOf(part) == State.INACTIVE;
  }

  /** Returns whether Kafka's JVM is known to start without the agent. */
  public boolean isAbsent() {
    return loaded() == State.INACTIVE;
  }

  /** Returns whether a class is in {@code node.jar}, and that jar is not on Kafka's class path. */
  public boolean cannotLoad(String className) {
    return className.strip().startsWith("io.github.kafkak3s.node.") && classes() == State.INACTIVE;
  }

  public State stateOf(AgentPart part) {
    State inJvm = switch (part) {
      case FORMAT_GUARD -> State.ACTIVE;
      case CERTIFICATE_RELOAD, TOKEN_VALIDATOR -> classes();
      case PORT -> loaded().and(variableMatches(PORT_VARIABLE, "[0-9]{1,5}"));
      default ->
        loaded().and(part.property().map(name -> enabled(part, name)).orElse(State.ACTIVE));
    };
    return inJvm.and(configuration.apply(part));
  }

  private State loaded() {
    if (options.stream().anyMatch(Agent::isLoadedBy)) {
      return State.ACTIVE;
    }
    return options.stream().anyMatch(Agent::mayBeAnyOption) ? State.UNKNOWN : State.INACTIVE;
  }

  private State classes() {
    State wildcard = variableMatches("CLASSPATH", ".*\\*.*").and(State.UNKNOWN);
    return loaded().or(variableMatches("CLASSPATH", ".*node\\.jar.*")).or(wildcard);
  }

  /** The JVM uses the last definition of a system property. */
  private State enabled(AgentPart part, String property) {
    State state = State.of(part.isEnabledBy(""));
    for (String option : options) {
      String[] definition = option.split("=", 2);
      if (mayBeAnyOption(option)) {
        state = State.UNKNOWN;
      } else if (definition[0].equals("-D" + property)) {
        String value = definition.length == 2 ? definition[1] : "";
        state = ShellText.isKnown(value) ? State.of(part.isEnabledBy(value)) : State.UNKNOWN;
      }
    }
    return state;
  }

  private static boolean mayBeAnyOption(String option) {
    return !ShellText.isKnown(option.substring(0, 1));
  }

  private State variableMatches(String name, String regex) {
    return variables
        .apply(name)
        .valueIfKnown()
        .map(value -> State.of(value.matches(regex)))
        .orElse(State.UNKNOWN);
  }
}
