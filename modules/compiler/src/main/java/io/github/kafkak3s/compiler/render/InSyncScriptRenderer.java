package io.github.kafkak3s.compiler.render;

import io.fabric8.kubernetes.api.model.ExecAction;
import io.fabric8.kubernetes.api.model.Probe;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.Listener;
import io.github.kafkak3s.manifests.nodes.InSyncScript;
import java.util.List;

/** Renders the readiness probe that needs no agent, because it runs a Kafka command-line tool. */
public final class InSyncScriptRenderer {
  /** The timeout for the tool, which takes about 30 s on a busy single-board computer. */
  static final int TOOL_TIMEOUT_SECONDS = 50;

  static final String PROCESS_STAT_FILE = "/proc/1/stat";

  private InSyncScriptRenderer() {}

  public static Probe renderProbe() {
    Probe probe = new Probe();
    probe.setExec(
        new ExecAction(List.of("/bin/sh", MountPaths.configFilePath(InSyncScript.FILE_NAME))));
    // Give the probe a longer timeout than the tool, because when the probe times out, the kubelet
    // kills only the shell and not the tool.
    return Probes.applyTimings(probe, 10, TOOL_TIMEOUT_SECONDS + 10, 3);
  }

  public static String renderScript(Cluster cluster) {
    return new InSyncScript(
            MountPaths.CONFIG, MountPaths.TMP, PROCESS_STAT_FILE, topicsCommand(cluster))
        .text();
  }

  /** Returns the {@code kafka-topics} command line for the inter-broker listener. */
  static String topicsCommand(Cluster cluster) {
    String tool =
        "timeout " + TOOL_TIMEOUT_SECONDS + " " + cluster.image().kind().toolPath("kafka-topics");
    // Use the inter-broker listener, which every broker has even during a listener change.
    boolean isEncrypted = cluster.listenersFor(Listener.Purpose.BROKERS).get(0).isEncrypted();
    String client =
        " --command-config " + MountPaths.configFilePath(ProvisionState.CLIENT_PROPERTIES_KEY);
    return tool + (isEncrypted ? client : "");
  }
}
