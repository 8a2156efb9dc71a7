package io.github.kafkak3s.core.kubernetes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ApiKindsTest {
  @ParameterizedTest
  @CsvSource({
    "'', StatefulSet, apps/v1, StatefulSet",
    "extensions, StatefulSet, apps/v1, StatefulSet",
    "networking, NetworkPolicy, networking.k8s.io/v1, NetworkPolicy",
    "apps, Service, v1, Service",
    "'', SERVICE, v1, Service",
    "apps, StatefullSet, apps/v1, StatefulSet",
    "policy, PodDisruptionBugdet, policy/v1, PodDisruptionBudget",
  })
  void suggestsIntendedKind(String group, String kind, String apiVersion, String expectedKind) {
    assertEquals(
        Optional.of(new ApiKinds.VersionedKind(apiVersion, expectedKind)),
        ApiKinds.suggestKind(group, kind));
  }

  @ParameterizedTest
  @CsvSource({
    "'', Service",
    "autoscaling, HorizontalPodAutoscaler",
    "'', Event",
    "events.k8s.io, Event",
    "'', ServiceAccountList",
    "'', List",
    "apps, Scale",
    "serving.knative.dev, Service",
    "networking.istio.io, Ingress",
    "apps, SomethingOfTomorrow",
    "resource.k8s.io, ResourceClaim",
  })
  void suggestsNothingForValidOrCustomKinds(String group, String kind) {
    assertEquals(Optional.empty(), ApiKinds.suggestKind(group, kind));
  }
}
