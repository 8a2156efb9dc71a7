package io.github.kafkak3s.manifests.nodes;

import io.github.kafkak3s.core.diagnostics.Place;
import io.github.kafkak3s.core.kafka.ListenerAddress;
import io.github.kafkak3s.manifests.shell.ShellText;
import io.github.kafkak3s.manifests.start.Variable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A Kafka config property of one node.
 *
 * @param name the property name, such as {@code min.insync.replicas}
 * @param text the value, as far as it is known; in the declared configuration, placeholders for the
 *     pod's variables are replaced by their values even if nothing expands them at run time
 * @param raw the value as written, with placeholders
 * @param keyPlace the location of the name, which is a line in a file or an {@code env} entry; for
 *     a default, the location where the property would be set
 * @param valuePlace the location of the value, which may be in the definition of a variable
 * @param variable the environment variable that supplies the value, if any
 */
public record NodeOption(
    String name,
    ShellText text,
    String raw,
    Place keyPlace,
    Place valuePlace,
    OptionOrigin origin,
    Optional<Variable> variable) {

  static NodeOption ofDefault(String name, String value, Place place, OptionOrigin origin) {
    return new NodeOption(name, ShellText.of(value), value, place, place, origin, Optional.empty());
  }

  NodeOption with(ShellText newText) {
    return new NodeOption(name, newText, raw, keyPlace, valuePlace, origin, variable);
  }

  /** Returns the value, or empty if part of it is only known at run time. */
  public Optional<String> value() {
    return text.valueIfKnown();
  }

  /**
   * Parses the value as a list of listeners. Unknown hosts are left empty. Returns an empty list if
   * the value is malformed or otherwise unknown.
   */
  public List<ListenerAddress> addresses() {
    String raw = text.raw();
    if (!text.isKnown()) {
      List<String> entries = new ArrayList<>();
      for (String entry : raw.split(",", -1)) {
        int host = entry.indexOf("://") + 3;
        int port = entry.lastIndexOf(':');
        boolean isUnknownHost = host > 3 && entry.indexOf('\0') >= host && port > host;
        entries.add(isUnknownHost ? entry.substring(0, host) + entry.substring(port) : entry);
      }
      raw = String.join(",", entries);
    }
    return raw.indexOf('\0') < 0 ? ListenerAddress.parseAll(raw).orElse(List.of()) : List.of();
  }

  /**
   * Returns whether the image derives this property from an environment variable, whether declared
   * in the pod or set by a start script.
   */
  public boolean isFromVariable() {
    return variable.isPresent() && variable.get().place().equals(keyPlace);
  }

  /** Returns whether the property is set explicitly, as opposed to an image or Kafka default. */
  public boolean isExplicit() {
    return origin != OptionOrigin.IMAGE && origin != OptionOrigin.KAFKA;
  }

  /**
   * Returns the location of the variable that supplies the value, or else the location of the key.
   */
  public Place definitionPlace() {
    return variable.isPresent() ? variable.get().place() : keyPlace;
  }
}
