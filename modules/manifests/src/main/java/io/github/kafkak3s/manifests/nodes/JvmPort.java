package io.github.kafkak3s.manifests.nodes;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.manifests.objects.Ports;
import io.github.kafkak3s.manifests.start.EnvVariable;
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
public record JvmPort(JvmComponent owner, int number, EnvVariable variable) {
  /** A component of the JVM that opens a port. */
  public enum JvmComponent {
    JMX("JMX"),
    AGENT("the Java agent"),
    DEBUGGER("the debugger");

    private final String displayName;

    JvmComponent(String displayName) {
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

  private static final Pattern JMX_PORT_OPTION =
      Pattern.compile("-Dcom\\.sun\\.management\\.jmxremote\\.port=([0-9]{1,5})(?![0-9])");

  /** Matches the argument of the Prometheus JMX exporter agent: {@code [host:]port:config}. */
  private static final Pattern JMX_EXPORTER_AGENT_OPTION =
      Pattern.compile("-javaagent:[^ =]{1,512}=(?:[^ =:]{1,255}:)?([0-9]{1,5}):[^ ]");

  /** Matches the JDWP debug agent, which listens on a port only with {@code server=y}. */
  private static final Pattern JDWP_AGENT_OPTION = Pattern.compile(
      "jdwp[=:](?=[^ ]{0,255}server=y)[^ ]{0,255}address=(?:[^ ,:]{1,255}:)?([0-9]{1,5})(?![0-9.])");

  /**
   * Returns the JVM ports that a Kafka node's environment variables configure, as far as they are
   * known.
   */
  public static List<JvmPort> findAllIn(KafkaNode node) {
    List<JvmPort> ports = new ArrayList<>();
    for (EnvVariable variable : node.environment().all()) {
      String text = variable.isSecret() ? "" : variable.value().orElse("");
      if (JMX_PORT_VARIABLES.contains(variable.name())) {
        addPortIfValid(JvmComponent.JMX, text.trim(), variable, ports);
      } else if (JvmOptionVariables.includes(variable)) {
        addMatchedPorts(JvmComponent.JMX, JMX_PORT_OPTION.matcher(text), variable, ports);
        addMatchedPorts(
            JvmComponent.AGENT, JMX_EXPORTER_AGENT_OPTION.matcher(text), variable, ports);
        addMatchedPorts(JvmComponent.DEBUGGER, JDWP_AGENT_OPTION.matcher(text), variable, ports);
      }
    }
    return List.copyOf(ports);
  }

  public SourceLocation location() {
    return variable.location();
  }

  public boolean isAgentPort() {
    return owner != JvmComponent.JMX;
  }

  /**
   * Returns whether Kafka's CLI tools also try to open this port when a probe or {@code kubectl
   * exec} runs them. Returns false if the variable is set only by the start script, whose
   * environment the tools do not inherit, or if only the server reads the variable.
   */
  public boolean isOpenedByTools() {
    return variable.source() != EnvVariable.Source.SCRIPT
        && !List.of("KAFKA_JMX_PORT", "EXTRA_ARGS").contains(variable.name());
  }

  private static void addMatchedPorts(
      JvmComponent owner, Matcher matcher, EnvVariable variable, List<JvmPort> ports) {
    while (matcher.find()) {
      addPortIfValid(owner, matcher.group(1), variable, ports);
    }
  }

  private static void addPortIfValid(
      JvmComponent owner, String number, EnvVariable variable, List<JvmPort> ports) {
    if (Ports.parsePort(number) > 0) {
      ports.add(new JvmPort(owner, Ports.parsePort(number), variable));
    }
  }
}
