package io.github.kafkak3s.compiler.render;

import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.ClusterNode;
import io.github.kafkak3s.compiler.cluster.Pool;
import io.github.kafkak3s.compiler.version.BundledProgram;
import io.github.kafkak3s.core.diagnostics.Checksum;
import io.github.kafkak3s.core.kafka.PropertiesText;
import io.github.kafkak3s.manifests.nodes.InSyncScript;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The SHA-256 checksum of a pool's config, which triggers a rolling restart when it changes.
 * Per-node values are excluded so that adding a broker does not restart the others. The format
 * script and the format policy are also excluded: a pod with formatted disks does not need them,
 * and a pod that is waiting to format its disks rereads them.
 */
final class ConfigChecksum {
  private ConfigChecksum() {}

  /**
   * Returns the checksum of a pool's ConfigMap. If patches changed the content, all entries are
   * hashed, because per-node values can no longer be identified.
   *
   * @param rendered the ConfigMap before patching
   * @param patched the ConfigMap after patching
   * @param withScript whether to include the format script
   */
  static String compute(
      Cluster cluster,
      Pool pool,
      Map<String, Object> rendered,
      Map<String, Object> patched,
      boolean withScript) {
    SortedMap<String, Object> content = entriesRequiringRestart(patched, withScript);
    Checksum checksum = new Checksum();
    if (content.equals(entriesRequiringRestart(rendered, withScript))) {
      addSharedConfig(checksum, cluster, pool);
      if (withScript) {
        checksum.add((String) content.get(FormatScript.SCRIPT_KEY));
      }
    } else {
      for (Map.Entry<String, Object> entry : content.entrySet()) {
        checksum.add(entry.getKey()).add(String.valueOf(entry.getValue()));
      }
    }
    return checksum.toHexAndReset();
  }

  private static void addSharedConfig(Checksum checksum, Cluster cluster, Pool pool) {
    SortedSet<String> properties = new TreeSet<>();
    for (ClusterNode node : pool.nodes()) {
      properties.add(PropertiesText.serialize(withoutPerNodeValues(node)));
    }
    for (String text : properties) {
      checksum.add(text);
    }
    checksum.add(LoggingFile.of(cluster, pool).text());
  }

  /**
   * Returns a ConfigMap's entries, except those that pods reread without a restart.
   *
   * @param withScript whether to include the format script, as bundles with an older defaults
   *     version do
   */
  private static SortedMap<String, Object> entriesRequiringRestart(
      Map<String, Object> configMap, boolean withScript) {
    SortedMap<String, Object> content = new TreeMap<>();
    for (String field : new String[] {"data", "binaryData"}) {
      if (configMap.get(field) instanceof Map<?, ?> entries) {
        content.putAll(Annotations.copyOf(entries));
      }
    }
    content.remove(FormatScript.POLICY_KEY);
    content.remove(BundledProgram.NODE.fileName());
    // The readiness probe rereads its script on every run, so a change needs no restart.
    content.remove(InSyncScript.FILE_NAME);
    if (!withScript) {
      content.remove(FormatScript.SCRIPT_KEY);
    }
    return content;
  }

  private static Map<String, String> withoutPerNodeValues(ClusterNode node) {
    Map<String, String> options = new LinkedHashMap<>(node.options());
    options.replace("node.id", "{id}");
    if (options.replace("controller.quorum.bootstrap.servers", "{controllers}") != null) {
      // Ignore the initial voter list too: a running node finds the quorum through any controller,
      // and the list has no effect once more controllers have joined.
      options.remove("controller.quorum.voters");
    }
    String addresses = options.get("advertised.listeners");
    if (addresses != null) {
      String anyHost = "{pod}" + node.host().substring(node.podName().length());
      options.put(
          "advertised.listeners",
          addresses.replace("://" + node.host() + ":", "://" + anyHost + ":"));
    }
    return options;
  }
}
