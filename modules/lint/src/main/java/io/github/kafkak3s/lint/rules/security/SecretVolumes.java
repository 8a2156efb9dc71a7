package io.github.kafkak3s.lint.rules.security;

import io.github.kafkak3s.manifests.objects.ObjectReference;
import io.github.kafkak3s.manifests.objects.Workload;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the Secrets that a pod's volumes contain. */
public final class SecretVolumes {
  private SecretVolumes() {}

  static boolean isSecretVolume(Workload workload, String volume) {
    return !secretNamesIn(workload, volume).isEmpty();
  }

  public static Set<String> secretNamesIn(Workload workload, String volume) {
    return ObjectReference.findInVolumes(workload.volume(volume).stream().toList()).stream()
        .filter(reference -> reference.kind().equals("Secret"))
        .map(ObjectReference::name)
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }
}
