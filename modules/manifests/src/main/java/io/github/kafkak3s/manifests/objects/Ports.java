package io.github.kafkak3s.manifests.objects;

import io.github.kafkak3s.core.diagnostics.Digits;
import io.github.kafkak3s.core.yaml.YamlNode;
import java.util.Optional;

/** Parses port numbers and resolves named container ports. */
public final class Ports {
  private Ports() {}

  /** Parses a port number. Returns 0 if the text is not a valid port. */
  public static int parsePort(String text) {
    int number = Digits.parseOrMinusOne(text, 5);
    return number >= 0 && number <= 65535 ? number : 0;
  }

  /**
   * Resolves a {@code targetPort} or probe port against a workload's containers. Returns empty if
   * no container has a port with that name.
   */
  public static Optional<Integer> resolve(Workload workload, String numberOrName) {
    int number = parsePort(numberOrName);
    if (number > 0) {
      return Optional.of(number);
    }
    for (Container container : workload.containers()) {
      Optional<Integer> found = resolve(container, numberOrName);
      if (found.isPresent()) {
        return found;
      }
    }
    return Optional.empty();
  }

  public static Optional<Integer> resolve(Container container, String numberOrName) {
    int number = parsePort(numberOrName);
    if (number > 0) {
      return Optional.of(number);
    }
    for (YamlNode port : container.node().itemsAt("ports")) {
      if (!numberOrName.isEmpty() && port.textAt("name").equals(numberOrName)) {
        int found = parsePort(port.textAt("containerPort"));
        return found > 0 ? Optional.of(found) : Optional.empty();
      }
    }
    return Optional.empty();
  }
}
