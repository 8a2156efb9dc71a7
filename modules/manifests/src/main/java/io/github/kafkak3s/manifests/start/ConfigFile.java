package io.github.kafkak3s.manifests.start;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.kafka.PropertiesText;
import io.github.kafkak3s.manifests.objects.Container;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.shell.LocatedText;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A file mounted into a container from a ConfigMap or Secret in the bundle.
 *
 * @param path the path in the container
 * @param source the ConfigMap or Secret
 * @param key the key in the ConfigMap or Secret
 * @param text the content, with the source location of each line
 * @param mount the volume mount that provides the file
 * @param properties the parsed content, if the file is a Kafka properties file
 */
public record ConfigFile(
    String path,
    K8sObject source,
    String key,
    SourceLocation keyLocation,
    LocatedText text,
    Container.Mount mount,
    Optional<Properties> properties) {

  /** The marker for a part of a value that is only known at run time. */
  public static final String UNKNOWN_PART = "\0";

  /**
   * A Kafka properties file.
   *
   * @param entries the entries in file order, including duplicates
   */
  public record Properties(List<Entry> entries) {
    /** Returns the entries by name. For duplicate names, the last entry wins. */
    public Map<String, Entry> byName() {
      Map<String, Entry> map = new LinkedHashMap<>();
      for (Entry entry : entries) {
        map.put(entry.name(), entry);
      }
      return map;
    }

    /** Returns the effective entries that no later line may override. */
    public Collection<Entry> certainEntries() {
      Map<String, Entry> certain = new LinkedHashMap<>();
      for (Entry entry : entries) {
        if (!entry.hasKnownName()) {
          certain.keySet().removeIf(name -> name.startsWith(entry.knownStartOfName()));
        } else if (entry.isOptional()) {
          certain.remove(entry.name());
        } else {
          certain.put(entry.name(), entry);
        }
      }
      return certain.values();
    }

    /** Returns whether the file may contain properties that cannot be determined. */
    public boolean mayHaveUnknownProperties() {
      for (Entry entry : entries) {
        if (!entry.hasKnownName()) {
          return true;
        }
      }
      return false;
    }

    public static Properties of(LocatedText text) {
      List<Entry> entries = new ArrayList<>();
      for (PropertiesText.Entry entry : parse(text)) {
        List<LocatedText> candidates = text.candidatesOfLine(entry.line());
        if (candidates.isEmpty() || !entry.key().contains(UNKNOWN_PART)) {
          entries.add(
              new Entry(entry.key(), entry.value(), text.locationOfLine(entry.line()), false));
          continue;
        }
        for (LocatedText candidate : candidates) {
          for (PropertiesText.Entry optional : parse(candidate)) {
            entries.add(new Entry(optional.key(), UNKNOWN_PART, candidate.location(), true));
          }
        }
      }
      return new Properties(List.copyOf(entries));
    }

    private static List<PropertiesText.Entry> parse(LocatedText text) {
      return PropertiesText.parse(text.text().renderWithPlaceholder(UNKNOWN_PART))
          .entries();
    }
  }

  /**
   * One entry of a properties file.
   *
   * @param name the property name
   * @param value the value as written, with placeholders
   * @param location the location of the entry's line
   * @param isOptional whether it is unknown if a script writes the line; the value is then unknown
   */
  public record Entry(String name, String value, SourceLocation location, boolean isOptional) {
    public boolean hasKnownName() {
      return !name.contains(UNKNOWN_PART);
    }

    /** Returns the name up to its first unknown part. */
    public String knownStartOfName() {
      return hasKnownName() ? name : name.substring(0, name.indexOf(UNKNOWN_PART));
    }
  }

  /**
   * Returns an ID for the ConfigMap or Secret key that this file comes from. The ID is the same in
   * every pod that mounts the key.
   */
  public String sourceKeyId() {
    return source.kind() + "/" + source.namespace() + "/" + source.name() + "/" + key;
  }

  ConfigFile withPathAndMount(String newPath, Container.Mount newMount) {
    return new ConfigFile(newPath, source, key, keyLocation, text, newMount, properties);
  }

  public boolean isKafkaProperties() {
    return properties.isPresent();
  }
}
