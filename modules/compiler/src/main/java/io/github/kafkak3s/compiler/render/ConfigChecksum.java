package io.github.kafkak3s.compiler.render;

import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.ClusterNode;
import io.github.kafkak3s.compiler.cluster.Pool;
import io.github.kafkak3s.compiler.version.BundledProgram;
import io.github.kafkak3s.core.diagnostics.Checksum;
import io.github.kafkak3s.core.kafka.PropertiesText;
import io.github.kafkak3s.manifests.nodes.InSyncScript;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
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
  /** The readiness probe also rereads its script on every run. */
  private static final Set<String> REREAD_KEYS = Set.of(
      FormatScript.SCRIPT_KEY,
      FormatScript.POLICY_KEY,
      BundledProgram.NODE.fileName(),
      InSyncScript.FILE_NAME);

  private ConfigChecksum() {}

  /**
   * Returns the checksum of a pool's ConfigMap. If patches changed the content, all entries are
   * hashed, because per-node values can no longer be identified.
   *
   * @param rendered the ConfigMap before patching
   * @param patched the ConfigMap after patching
   * @param includedScripts the keys of the scripts whose change restarts the pods
   */
  static String compute(
      Cluster cluster,
      Pool pool,
      Map<String, Object> rendered,
      Map<String, Object> patched,
      List<String> includedScripts) {
    SortedMap<String, Object> content = entriesRequiringRestart(patched, includedScripts);
    Checksum checksum = new Checksum();
    if (content.equals(entriesRequiringRestart(rendered, includedScripts))) {
      addSharedConfig(checksum, cluster, pool);
      includedScripts.forEach(key -> checksum.add((String) content.get(key)));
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

  /** Returns a ConfigMap's entries, except those that pods reread without a restart. */
  private static SortedMap<String, Object> entriesRequiringRestart(
      Map<String, Object> configMap, List<String> includedScripts) {
    SortedMap<String, Object> content = new TreeMap<>();
    for (String field : new String[] {"data", "binaryData"}) {
      if (configMap.get(field) instanceof Map<?, ?> entries) {
        content.putAll(Annotations.copyOf(entries));
      }
    }
    content.keySet().removeIf(key -> REREAD_KEYS.contains(key) && !includedScripts.contains(key));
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
