package io.github.kafkak3s.manifests.nodes;

import io.github.kafkak3s.core.kafka.ProviderReference;
import java.util.ArrayList;
import java.util.List;

/** Finds the files that a Kafka config property refers to. */
public final class ReferencedFiles {
  private ReferencedFiles() {}

  /**
   * Returns the paths of the files that a property refers to. For a keystore or truststore
   * location, this is the value itself. For other properties, these are the files that Kafka's
   * built-in config providers read to resolve the value.
   *
   * @param options the node's declared configuration
   */
  public static List<String> pathsReferencedBy(KafkaNodeConfig options, NodeProperty property) {
    if (property.name().endsWith("store.location")) {
      return property.value().map(String::trim).stream().toList();
    }
    List<String> files = new ArrayList<>();
    for (ProviderReference reference : ProviderReference.findAll(property.rawValue())) {
      String type =
          options.value("config.providers." + reference.provider() + ".class").orElse("");
      if (type.endsWith(".DirectoryConfigProvider")) {
        files.add(reference.path() + "/" + reference.key());
      } else if (type.endsWith(".FileConfigProvider")) {
        files.add(reference.path());
      }
    }
    return files;
  }
}
