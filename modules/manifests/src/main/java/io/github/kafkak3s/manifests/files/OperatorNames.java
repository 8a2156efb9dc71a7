package io.github.kafkak3s.manifests.files;

import io.github.kafkak3s.core.kubernetes.ApiGroups;
import io.github.kafkak3s.manifests.objects.GitOpsDeployer;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.strimzi.StrimziCluster;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Predicts the names of the objects that operators create from custom resources. */
public final class OperatorNames {
  /**
   * The names of the Secrets, ConfigMaps and ServiceAccounts of a Strimzi cluster, without its
   * name.
   */
  private static final Pattern STRIMZI_SUFFIX = Pattern.compile(
      "(cluster|clients)-ca(-cert)?|kafka(-brokers|-jmx)?|trustbundle|cruise-control-api|entity-operator"
          + "|(cluster-operator|entity-(topic|user)-operator|kafka-exporter|cruise-control)-certs");

  private OperatorNames() {}

  /** Returns whether an operator may create an object with the given namespace and name. */
  static boolean mayCreate(K8sObject resource, String namespace, String name) {
    return !ApiGroups.isBuiltIn(resource.group())
        && !GitOpsDeployer.isGitOpsConfiguration(resource)
        && K8sObject.mayBeSameNamespace(resource.namespace(), namespace)
        && resource.node().scalarsAt().stream().anyMatch(text -> text.text().equals(name));
  }

  /**
   * Returns whether Strimzi creates an object for a cluster or a user among the given resources.
   */
  public static boolean isCreatedByStrimzi(
      List<K8sObject> resources, String namespace, String name) {
    Set<String> userNames = new HashSet<>(Set.of(name));
    for (K8sObject kafka : resources.stream().filter(StrimziCluster::isKafka).toList()) {
      if (K8sObject.mayBeSameNamespace(kafka.namespace(), namespace)
          && withoutPrefix(name, kafka.name() + "-")
              .filter(STRIMZI_SUFFIX.asMatchPredicate())
              .isPresent()) {
        return true;
      }
      withoutPrefix(
              name, kafka.node().textAt("spec", "entityOperator", "userOperator", "secretPrefix"))
          .ifPresent(userNames::add);
    }
    return resources.stream()
        .anyMatch(user -> user.hasKind("KafkaUser")
            && userNames.contains(user.name())
            && K8sObject.mayBeSameNamespace(user.namespace(), namespace));
  }

  private static Optional<String> withoutPrefix(String name, String prefix) {
    return name.startsWith(prefix)
        ? Optional.of(name.substring(prefix.length()))
        : Optional.empty();
  }
}
