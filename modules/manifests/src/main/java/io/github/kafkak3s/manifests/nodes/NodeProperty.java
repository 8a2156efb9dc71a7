package io.github.kafkak3s.manifests.nodes;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.kafka.ListenerAddress;
import io.github.kafkak3s.manifests.shell.ShellText;
import io.github.kafkak3s.manifests.start.EnvVariable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A Kafka config property of one node.
 *
 * @param name the property name, such as {@code min.insync.replicas}
 * @param text the value, as far as it is known; in the declared configuration, placeholders for the
 *     pod's variables are replaced by their values even if nothing expands them at run time
 * @param writtenText the value as written, with placeholders
 * @param keyLocation the location of the name, which is a line in a file or an {@code env} entry;
 *     for a default, the location where the property would be set
 * @param valueLocation the location of the value, which may be in the definition of a variable
 * @param variable the environment variable that supplies the value, if any
 */
public record NodeProperty(
    String name,
    ShellText text,
    ShellText writtenText,
    SourceLocation keyLocation,
    SourceLocation valueLocation,
    PropertyOrigin origin,
    Optional<EnvVariable> variable) {

  static NodeProperty ofDefault(
      String name, String value, SourceLocation location, PropertyOrigin origin) {
    ShellText text = ShellText.of(value);
    return new NodeProperty(name, text, text, location, location, origin, Optional.empty());
  }

  /** Returns a copy in which another value is written at the same location. */
  NodeProperty withValue(String value) {
    ShellText written = ShellText.of(value);
    return new NodeProperty(name, written, written, keyLocation, valueLocation, origin, variable);
  }

  NodeProperty withText(ShellText newText) {
    return new NodeProperty(
        name, newText, writtenText, keyLocation, valueLocation, origin, variable);
  }

  /** Returns the value, or empty if part of it is only known at run time. */
  public Optional<String> value() {
    return text.valueIfKnown();
  }

  /** Returns the value as written, with {@code <unknown>} for each unknown part. */
  public String rawValue() {
    return writtenText.toString();
  }

  /**
   * Parses the value as a list of listeners. Unknown hosts are left empty. Returns an empty list if
   * the value is malformed or otherwise unknown.
   */
  public List<ListenerAddress> parseListenerAddresses() {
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
    return variable.isPresent() && variable.get().location().equals(keyLocation);
  }

  /** Returns whether the property is set explicitly, as opposed to an image or Kafka default. */
  public boolean isExplicit() {
    return origin != PropertyOrigin.IMAGE && origin != PropertyOrigin.KAFKA;
  }

  /**
   * Returns the location of the variable that supplies the value, or else the location of the key.
   */
  public SourceLocation definitionLocation() {
    return variable.isPresent() ? variable.get().location() : keyLocation;
  }
}
