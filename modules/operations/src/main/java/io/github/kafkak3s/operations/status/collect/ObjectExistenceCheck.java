package io.github.kafkak3s.operations.status.collect;

import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.operations.kubectl.Background;
import io.github.kafkak3s.operations.kubectl.ClusterQueries;
import io.github.kafkak3s.operations.kubectl.QueryResult;
import io.github.kafkak3s.operations.status.model.StatusContext;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * The result of checking that certain committed objects exist. It covers objects that
 * {@code status} does not compare field by field, such as Traefik routes, Certificates and
 * admission policies.
 *
 * @param missing the objects that do not exist
 * @param unknownKinds the kinds that could not be queried
 */
public record ObjectExistenceCheck(List<K8sObject> missing, Set<String> unknownKinds) {
  /** Queries each kind separately, because a kind without a CRD fails the whole command. */
  public static ObjectExistenceCheck of(
      StatusContext context, ClusterQueries queries, List<K8sObject> committed) {
    Map<List<K8sObject>, CompletableFuture<QueryResult>> answers = new LinkedHashMap<>();
    committed.stream()
        .filter(object -> isExpectedToExist(context, object))
        .collect(Collectors.groupingBy(
            object -> List.of(object.kind(), object.group(), object.namespace()),
            LinkedHashMap::new,
            Collectors.toList()))
        .values()
        .forEach(objects -> answers.put(
            objects, Background.run(() -> queryExistingObjects(context, queries, objects))));
    List<K8sObject> missing = new ArrayList<>();
    Set<String> unknown = new TreeSet<>();
    answers.forEach((objects, future) -> {
      QueryResult answer = future.join();
      if (answer.error().isEmpty() || answer.isUnknownKind()) {
        List<String> existing = answer.text().lines().toList();
        objects.stream()
            .filter(object -> !existing.contains(kubectlNameOf(object)))
            .forEach(missing::add);
      } else {
        unknown.add(objects.get(0).kind());
      }
    });
    return new ObjectExistenceCheck(missing, unknown);
  }

  /**
   * Returns whether an object's existence should be checked. Hooks and Jobs with a TTL are skipped
   * because they are deleted by design. Kafka's Namespace is skipped because it must exist if any
   * object in it does.
   */
  private static boolean isExpectedToExist(StatusContext context, K8sObject object) {
    return !object.name().isEmpty()
        && object.node().textAt("spec", "ttlSecondsAfterFinished").isEmpty()
        && !object.annotations().containsKey("argocd.argoproj.io/hook")
        && !object.annotations().containsKey("helm.sh/hook")
        && !(object.hasKind("Namespace")
            && object.name().equals(context.committed().namespace()));
  }

  private static QueryResult queryExistingObjects(
      StatusContext context, ClusterQueries queries, List<K8sObject> objects) {
    K8sObject first = objects.get(0);
    if (!first.hasKind("Secret")) {
      return queries.findExistingObjects(
          first.namespace(),
          objects.stream().map(ObjectExistenceCheck::kubectlNameOf).toList());
    }
    if (!K8sObject.mayBeSameNamespace(first.namespace(), context.committed().namespace())) {
      return QueryResult.failure("not listed");
    }
    // List Secrets as a table, because kubectl fetches a Secret's content for other output formats,
    // even to print only its name.
    QueryResult table = queries.secretNames();
    return table.isEmpty()
        ? QueryResult.failure("not listed")
        : new QueryResult(table.text().replaceAll("(?m)^(\\S+).*", "secret/$1"), table.error());
  }

  /**
   * Returns an object's name as kubectl prints it, such as
   * {@code podmonitor.monitoring.coreos.com/kafka}.
   */
  public static String kubectlNameOf(K8sObject object) {
    return object.kind().toLowerCase(Locale.ROOT)
        + (object.group().isEmpty() ? "" : "." + object.group()) + "/" + object.name();
  }
}
