package io.github.kafkak3s.manifests.objects;

import io.github.kafkak3s.core.diagnostics.Digits;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlScalar;
import io.github.kafkak3s.core.yaml.YamlTrees;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A probe of a container.
 *
 * @param field {@code startupProbe}, {@code readinessProbe} or {@code livenessProbe}
 * @param location the location of the probe's key
 */
public record Probe(String field, YamlMap node, SourceLocation location) {
  private static final Map<String, Integer> DEFAULTS = Map.of(
      "periodSeconds", 10, "timeoutSeconds", 1, "successThreshold", 1, "failureThreshold", 3);

  /** Returns a container's startup, readiness and liveness probes, in that order. */
  public static List<Probe> findAllIn(Container container) {
    List<Probe> probes = new ArrayList<>();
    for (String field : List.of("startupProbe", "readinessProbe", "livenessProbe")) {
      of(container, field).ifPresent(probes::add);
    }
    return probes;
  }

  public static Optional<Probe> of(Container container, String field) {
    return container.node().at(field) instanceof YamlMap map
        ? Optional.of(new Probe(field, map, container.node().keyLocationOf(field)))
        : Optional.empty();
  }

  /** Returns the settings of the generated startup probe, or empty for any other probe. */
  public Optional<ProgressProbe> asProgressProbe() {
    return ProgressProbe.parse(node.textsAt("exec", "command"));
  }

  /**
   * Returns the port of a {@code tcpSocket} or {@code httpGet} probe, resolving named ports, or of
   * a {@link ProgressProbe}.
   */
  public Optional<Integer> port(Container container) {
    String tcp = node.textAt("tcpSocket", "port");
    String port = tcp.isEmpty() ? node.textAt("httpGet", "port") : tcp;
    return port.isEmpty()
        ? asProgressProbe().map(ProgressProbe::port)
        : Ports.resolve(container, port);
  }

  /** Returns the command of an exec probe, or an empty list for other probes. */
  public List<YamlScalar> command() {
    return Container.commandWords(node.itemsAt("exec", "command"));
  }

  public boolean isExec() {
    return node.has("exec");
  }

  /** Returns a numeric field of the probe, or the Kubernetes default if the field is 0 or unset. */
  public int numericField(String name) {
    int number = Digits.parseOrMinusOne(node.textAt(name), 7);
    return number <= 0 ? DEFAULTS.getOrDefault(name, 0) : number;
  }

  /**
   * Returns the number of seconds after container start at which a continuously failing probe
   * reaches its failure threshold.
   */
  public int secondsUntilFailureThreshold() {
    return numericField("initialDelaySeconds")
        + (numericField("failureThreshold") - 1) * numericField("periodSeconds");
  }

  /**
   * Returns the probe's action and timing with defaults filled in. Equivalent probes yield equal
   * maps.
   */
  public Map<String, String> effectiveSettings() {
    Map<String, String> behaviour = new TreeMap<>();
    for (String action : List.of("tcpSocket", "httpGet", "exec", "grpc")) {
      YamlNode value = node.at(action);
      if (value != null) {
        behaviour.put(action, String.valueOf(YamlTrees.toSortedTree(value)));
      }
    }
    for (String name :
        List.of("initialDelaySeconds", "periodSeconds", "timeoutSeconds", "failureThreshold")) {
      behaviour.put(name, Integer.toString(numericField(name)));
    }
    return behaviour;
  }
}
