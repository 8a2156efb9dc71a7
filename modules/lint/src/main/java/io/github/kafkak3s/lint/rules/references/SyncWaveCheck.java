package io.github.kafkak3s.lint.rules.references;

import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.ObjectReference;
import io.github.kafkak3s.manifests.objects.SecretSource;
import io.github.kafkak3s.manifests.objects.Workload;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Reports objects that Argo CD applies in a later sync wave than an object that depends on them.
 * Argo CD starts a wave only when all objects of the previous wave are healthy, so the first sync
 * never finishes.
 */
record SyncWaveCheck(ManifestModel bundle, Reporter reporter) {
  private static final String SYNC_WAVE_ANNOTATION = "argocd.argoproj.io/sync-wave";
  private static final String HOOK = "argocd.argoproj.io/hook";
  private static final List<String> PHASES = List.of("PreSync", "Sync", "PostSync");

  /** The position of an object in a sync: its phase, then its wave in that phase. */
  private record SyncPosition(String phase, int wave) {
    /**
     * Returns the sync phase and wave of an object, or empty if the object is a Helm hook or is not
     * part of an ordinary sync.
     */
    static Optional<SyncPosition> of(K8sObject object) {
      Map<String, String> annotations = object.annotations();
      String phase = annotations.getOrDefault(HOOK, "Sync");
      String wave = annotations.getOrDefault(SYNC_WAVE_ANNOTATION, "0");
      return PHASES.contains(phase)
              && wave.matches("[-+]?[0-9]{1,9}")
              && !annotations.containsKey("helm.sh/hook")
          ? Optional.of(new SyncPosition(phase, Integer.parseInt(wave)))
          : Optional.empty();
    }

    boolean isBefore(SyncPosition other) {
      return phase.equals(other.phase)
          ? wave < other.wave
          : PHASES.indexOf(phase) < PHASES.indexOf(other.phase);
    }

    String displayName() {
      return phase.equals("Sync")
          ? "sync wave " + wave
          : "wave %s of the %s hooks".formatted(wave, phase);
    }
  }

  void check() {
    if (bundle.set().objects().stream().noneMatch(K8sObject::usesArgoCd)) {
      return;
    }
    for (Workload workload : bundle.workloads()) {
      // Argo CD does not wait for the pods of a CronJob.
      if (!workload.object().hasKind("CronJob")) {
        for (K8sObject needed : dependencies(workload)) {
          checkDependencyOrder(workload.object(), needed);
          secretBackend(needed).ifPresent(backend -> checkDependencyOrder(needed, backend));
        }
      }
    }
  }

  /** Returns the objects that a workload's pods need in order to become ready or to complete. */
  private Set<K8sObject> dependencies(Workload workload) {
    Set<K8sObject> needed = new LinkedHashSet<>();
    String namespace = workload.object().namespace();
    boolean needsPeers =
        bundle.nodesOf(workload).stream().anyMatch(node -> node.voterList().size() > 1);
    for (ObjectReference reference : ObjectReference.findAllIn(workload)) {
      if (!reference.isNeededBy(workload)
          || reference.purpose() == ObjectReference.ReferencePurpose.PEERS && !needsPeers) {
        continue;
      }
      bundle
          .set()
          .find(reference.kind(), namespace, reference.name())
          .or(() -> SecretSource.findAllIn(bundle.set().objects()).stream()
              .filter(source ->
                  reference.kind().equals("Secret") && source.produces(namespace, reference.name()))
              .map(SecretSource::object)
              .findFirst())
          .ifPresent(needed::add);
    }
    for (KafkaCluster cluster : bundle.clusters()) {
      if (cluster.workloads().contains(workload)
          && bundle.nodesOf(workload).stream().noneMatch(KafkaNode::isController)) {
        cluster
            .controllers()
            .forEach(controller -> needed.add(controller.workload().object()));
      }
    }
    if (workload.object().hasKind("Job")) {
      for (BrokerAddress address : BrokerAddress.findBootstrapServers(bundle, workload)) {
        bundle.kafkaWorkloads().stream()
            .filter(bundle.dns().resolve(address.host(), workload)::refersTo)
            .forEach(kafka -> needed.add(kafka.object()));
      }
    }
    return needed;
  }

  /**
   * Returns the issuer of a Certificate or the store of an ExternalSecret, if it is in the bundle.
   */
  private Optional<K8sObject> secretBackend(K8sObject source) {
    boolean isCertificate = source.hasKind("Certificate");
    String field = isCertificate ? "issuerRef" : "secretStoreRef";
    String kind = source.node().textAt("spec", field, "kind");
    return bundle
        .set()
        .find(
            kind.isEmpty() ? (isCertificate ? "Issuer" : "SecretStore") : kind,
            source.namespace(),
            source.node().textAt("spec", field, "name"));
  }

  private void checkDependencyOrder(K8sObject dependent, K8sObject dependency) {
    Optional<SyncPosition> early = SyncPosition.of(dependent);
    Optional<SyncPosition> late = SyncPosition.of(dependency);
    if (early.isEmpty()
        || late.isEmpty()
        || !early.get().isBefore(late.get())
        || bundle.set().isImported(dependency)) {
      return;
    }
    reporter
        .at(
            dependency,
            dependency.keyLocationOf("metadata", "annotations", SYNC_WAVE_ANNOTATION),
            "%s is applied in %s, but %s already needs it in %s"
                .formatted(
                    dependency.quotedName(),
                    late.get().displayName(),
                    dependent.quotedName(),
                    early.get().displayName()))
        .severity(Severity.WARNING)
        .consequence(
            "the first sync never ends, because Argo CD waits for %s to become healthy before it applies %s"
                .formatted(dependent.quotedName(), dependency.quotedName()))
        .help(
            early.get().phase().equals(late.get().phase())
                ? "annotate %s with %s: \"%s\""
                    .formatted(
                        dependency.quotedName(),
                        SYNC_WAVE_ANNOTATION,
                        early.get().wave())
                : "change the annotation %s so that Argo CD applies %s first"
                    .formatted(HOOK, dependency.quotedName()))
        .related(dependent.location(), "the object that depends on it");
  }
}
