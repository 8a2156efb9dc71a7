package io.github.kafkak3s.operations.status.advice;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.manifests.files.ManifestReader;
import io.github.kafkak3s.manifests.files.ManifestSet;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AddOnAdviceTest {
  @ParameterizedTest
  @CsvSource({
    "monitoring.coreos.com/v1, PodMonitor, the Prometheus Operator",
    "gateway.networking.k8s.io/v1, TLSRoute, the Gateway API",
    "keda.sh/v1alpha1, ScaledObject, the add-on for keda.sh",
    "networking.k8s.io/v1, NetworkPolicy, ''"
  })
  void namesAddOnOnlyForCustomResources(String apiVersion, String kind, String addOn) {
    String object = "apiVersion: %s\nkind: %s\nmetadata: {name: bus}\n".formatted(apiVersion, kind);
    ManifestSet set = ManifestReader.parse("", Map.of("a.yaml", object), new Findings());

    String help = AddOnAdvice.forMissing(set.objects().stream());

    assertEquals(addOn, help.replaceAll(".* first install | with its CRDs", ""));
  }
}
