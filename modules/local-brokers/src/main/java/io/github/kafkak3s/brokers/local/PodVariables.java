package io.github.kafkak3s.brokers.local;

import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.objects.Container.EnvEntry;
import io.github.kafkak3s.manifests.shell.ShellText;
import io.github.kafkak3s.manifests.start.EnvVariable;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The environment variables of a pod's container that are known locally: the values from the
 * bundle, plus the pod's IP address, which the kubelet would inject.
 */
final class PodVariables {
  private static final Pattern VARIABLE_REFERENCE =
      Pattern.compile("\\$\\(([A-Za-z_][A-Za-z0-9_]*)\\)");
  private static final Pattern CONFIG_PROVIDER_REFERENCE =
      Pattern.compile("\\$\\{[^:}]+:(?:[^:}]*:)?([A-Za-z_][A-Za-z0-9_]*)\\}");
  private static final Set<String> IP_FIELD_PATHS =
      Set.of("status.podIP", "status.podIPs", "status.hostIP", "status.hostIPs");

  /**
   * Matches the names of variables that are not passed to local processes, because they would
   * change how those processes run on the host.
   */
  private static final Pattern EXCLUDED_VARIABLES =
      Pattern.compile("PATH|CLASSPATH|(LD|DYLD|JAVA|JDK|_JAVA)_.*");

  private final String address;
  private final Map<String, String> values = new LinkedHashMap<>();

  PodVariables(KafkaNode node, String address) {
    this.address = address;
    for (EnvEntry entry : node.container().env()) {
      if (IP_FIELD_PATHS.contains(entry.node().textAt("valueFrom", "fieldRef", "fieldPath"))) {
        values.put(entry.name(), address);
      } else {
        entry
            .literal()
            .flatMap(this::expandReferences)
            .ifPresent(text -> values.put(entry.name(), text));
      }
    }
    // Values found by analyzing the container's start command take precedence, because scripts and
    // the command line also set variables.
    for (EnvVariable variable : node.environment().all()) {
      variable.value().ifPresent(value -> values.put(variable.name(), value));
    }
  }

  Optional<String> get(String name) {
    return Optional.ofNullable(values.get(name));
  }

  /** Expands each {@code $(NAME)} reference in a text. Returns empty if a variable is unknown. */
  Optional<String> expandReferences(String text) {
    Matcher matcher = VARIABLE_REFERENCE.matcher(text);
    boolean isKnown = matcher.results().allMatch(found -> values.containsKey(found.group(1)));
    return isKnown
        ? Optional.of(
            matcher.replaceAll(found -> Matcher.quoteReplacement(values.get(found.group(1)))))
        : Optional.empty();
  }

  /**
   * Replaces each listener host that is only known at runtime with the pod's address. An example is
   * a Kubernetes node name that a script computes.
   *
   * @param listeners the listeners in the form of {@link ShellText#raw}
   */
  String replaceUnknownHostsWithPodAddress(String listeners) {
    return listeners.replace("://" + ShellText.unknown().raw() + ":", "://" + address + ":");
  }

  /** Returns the variables that a properties file references through Kafka's config providers. */
  Map<String, String> variablesReferencedBy(String properties) {
    Map<String, String> asked = new TreeMap<>();
    Matcher matcher = CONFIG_PROVIDER_REFERENCE.matcher(properties);
    while (matcher.find()) {
      String name = matcher.group(1);
      if (values.containsKey(name) && !EXCLUDED_VARIABLES.matcher(name).matches()) {
        asked.put(name, values.get(name));
      }
    }
    return asked;
  }
}
