package io.github.kafkak3s.compiler.cluster;

import static io.github.kafkak3s.core.diagnostics.InputRules.NEEDS_AGENT;

import io.github.kafkak3s.compiler.spec.BackupSpec;
import io.github.kafkak3s.compiler.spec.Field;
import io.github.kafkak3s.compiler.spec.KafkaSpec;
import io.github.kafkak3s.compiler.spec.Located;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.manifests.nodes.InSyncScript;

/** Rejects the fields of kafka.yaml that cannot work with {@code agent: false}. */
record AgentChecks(Cluster cluster, Findings findings) {
  private static final String ENABLE_AGENT = "set \"agent: true\"";

  void check() {
    checkSwitch(
        KafkaSpec.AUTOMATIC_RECOVERY,
        "A hung disk or an offline partition then waits for an administrator");
    checkSwitch(KafkaSpec.REJECT_WRITES_ON_FULL_DISKS, "A broker then exits when its disk is full");

    checkOAuth();
    cluster.backup().ifPresent(this::checkAutomaticRestore);
    cluster.pools().stream().filter(cluster::replicatesTo).forEach(this::checkProbeMemory);
  }

  private void checkSwitch(Field<KafkaSpec, Boolean> field, String cost) {
    Located<Boolean> written = cluster.spec().get(field);
    if (written.isExplicit() && written.value()) {
      findings.add(
          NEEDS_AGENT,
          written.location(),
          "\"%s: true\" needs the agent, but spec.agent is false".formatted(field.name()),
          "%s, or remove %s. %s".formatted(ENABLE_AGENT, field.name(), cost));
    }
  }

  private void checkOAuth() {
    if (cluster.spec().find(KafkaSpec.OAUTH).isPresent()) {
      findings.add(
          NEEDS_AGENT,
          cluster.spec().get(KafkaSpec.OAUTH).location(),
          "oauth needs the agent. Kafka's own validator accepts a token for the brokers' name, CN=%s, which has full access"
              .formatted(cluster.name()),
          ENABLE_AGENT
              + ". To run without it, first move the clients to passwords or certificates, and then remove oauth");
    }
  }

  private void checkAutomaticRestore(Backup backup) {
    if (backup.restoresAutomatically() && cluster.needsAgentToStayBootstrapping()) {
      findings.add(
          NEEDS_AGENT,
          backup.spec().get(BackupSpec.WHEN_LOST).location(),
          "\"whenLost: restore\" needs the agent. It lets controllers start with empty disks, and only the agent keeps them from erasing the metadata of a surviving controller",
          ENABLE_AGENT
              + ", or set \"whenLost: wait\". A lost cluster then stays down until you restore it (docs/backup.md#restore-a-lost-cluster)");
    }
  }

  private void checkProbeMemory(Pool pool) {
    long available = pool.resources().nonHeapMebibytes();
    int needed = InSyncScript.MIN_NON_HEAP_MEBIBYTES;
    if (available < needed) {
      int heap = pool.resources().heapMebibytes();
      findings.add(
          NEEDS_AGENT,
          cluster.spec().value(KafkaSpec.NODE_POOLS).get(pool.name()).location(),
          "node pool %s has %s MiB of memory outside the heap, but needs %s MiB. Without the agent, the readiness probe starts a second JVM, so Kafka could be OOMKilled"
              .formatted(pool.name(), available, needed),
          "set the pool's heap to %sm and its resources.limits.memory to at least %sMi, or %s"
              .formatted(heap, heap + needed, ENABLE_AGENT));
    }
  }
}
