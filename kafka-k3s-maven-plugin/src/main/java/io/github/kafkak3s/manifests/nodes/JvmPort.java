package io.github.kafkak3s.manifests.nodes;

import io.github.kafkak3s.core.diagnostics.Place;
import io.github.kafkak3s.manifests.objects.Ports;
import io.github.kafkak3s.manifests.start.Variable;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A port that Kafka's JVM opens in addition to the listeners.
 *
 * @param owner the component that opens the port
 * @param variable the environment variable that sets the port
 */
public record JvmPort(Owner owner, int number, Variable variable) {
  /** A component of the JVM that opens a port. */
  public enum Owner {
    JMX("JMX"),
    AGENT("the Java agent"),
    DEBUGGER("the debugger");

    private final String displayName;

    Owner(String displayName) {
      this.displayName = displayName;
    }

    public String displayName() {
      return displayName;
    }
  }

  /**
   * The variables that hold a JMX port. The images copy {@code KAFKA_JMX_PORT} to {@code JMX_PORT}.
   */
  private static final List<String> JMX_PORT_VARIABLES = List.of("JMX_PORT", "KAFKA_JMX_PORT");

  private static final List<String> JVM_OPTION_VARIABLES =
      List.of("KAFKA_JMX_OPTS", "KAFKA_OPTS", "EXTRA_ARGS", "JAVA_TOOL_OPTIONS");
  private static final Pattern JMX =
      Pattern.compile("-Dcom\\.sun\\.management\\.jmxremote\\.port=([0-9]{1,5})(?![0-9])");

  /** Matches the argument of the Prometheus JMX exporter agent: {@code [host:]port:config}. */
  private static final Pattern AGENT =
      Pattern.compile("-javaagent:[^ =]{1,512}=(?:[^ =:]{1,255}:)?([0-9]{1,5}):[^ ]");

  /** Matches the JDWP debug agent, which listens on a port only with {@code server=y}. */
  private static final Pattern DEBUGGER = Pattern.compile(
      "jdwp[=:](?=[^ ]{0,255}server=y)[^ ]{0,255}address=(?:[^ ,:]{1,255}:)?([0-9]{1,5})(?![0-9.])");

  /**
   * Returns the JVM ports that a Kafka node's environment variables configure, as far as they are
   * known.
   */
  public static List<JvmPort> of(KafkaNode node) {
    List<JvmPort> ports = new ArrayList<>();
    for (Variable variable : node.environment().all()) {
      String text = variable.isSecret() ? "" : variable.value().orElse("");
      if (JMX_PORT_VARIABLES.contains(variable.name())) {
        add(Owner.JMX, text.trim(), variable, ports);
      } else if (JVM_OPTION_VARIABLES.contains(variable.name())) {
        addAll(Owner.JMX, JMX.matcher(text), variable, ports);
        addAll(Owner.AGENT, AGENT.matcher(text), variable, ports);
        addAll(Owner.DEBUGGER, DEBUGGER.matcher(text), variable, ports);
      }
    }
    return List.copyOf(ports);
  }

  public Place place() {
    return variable.place();
  }

  public boolean isAgentPort() {
    return owner != Owner.JMX;
  }

  /**
   * Returns whether Kafka's CLI tools also try to open this port when a probe or {@code kubectl
   * exec} runs them. Returns false if the variable is set only by the start script, whose
   * environment the tools do not inherit, or if only the server reads the variable.
   */
  public boolean isOpenedByTools() {
    return variable.source() != Variable.Source.SCRIPT
        && !List.of("KAFKA_JMX_PORT", "EXTRA_ARGS").contains(variable.name());
  }

  private static void addAll(Owner owner, Matcher matcher, Variable variable, List<JvmPort> ports) {
    while (matcher.find()) {
      add(owner, matcher.group(1), variable, ports);
    }
  }

  private static void add(Owner owner, String number, Variable variable, List<JvmPort> ports) {
    if (Ports.parsePort(number) > 0) {
      ports.add(new JvmPort(owner, Ports.parsePort(number), variable));
    }
  }
}
