package io.github.kafkak3s.compiler.render;

import static io.github.kafkak3s.compiler.render.TestPatches.TARGET;
import static io.github.kafkak3s.compiler.render.TestPatches.parsePatch;
import static io.github.kafkak3s.compiler.render.TestPatches.treeOfFile;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Findings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PatchApplierTest {
  private final Findings findings = new Findings();

  @Test
  void appliesOperationsInOrderToTargetOnly() {
    List<RenderedObject> objects = render(
        parsePatch(
            "StatefulSet",
            "kafka",
            "{op: add, path: /spec/template/spec/runtimeClassName, value: kata}",
            "{op: copy, from: /spec/template/spec/runtimeClassName, path: /metadata/labels/a}",
            "{op: replace, path: /spec/template/spec/containers/0/resources/limits/memory, value: 2Gi}"));

    assertEquals(List.of(), findings.sorted());
    Map<String, Object> set = treeOfFile(objects, "kafka-statefulset.yaml");
    assertEquals("kata", Trees.valueAt(set, "spec", "template", "spec", "runtimeClassName"));
    assertEquals("kata", Trees.valueAt(set, "metadata", "labels", "a"));
    for (RenderedObject untouched :
        Renderer.render(Clusters.minimalCluster(), List.of(), findings)) {
      if (!untouched.fileName().equals("kafka-statefulset.yaml")) {
        assertEquals(untouched.tree(), treeOfFile(objects, untouched.fileName()));
      }
    }
  }

  @Test
  void appliesMultiplePatchesInOrder() {
    List<RenderedObject> objects = render(
        parsePatch("Service", "kafka", "{op: add, path: /spec/x, value: 1}"),
        parsePatch("Service", "kafka", "{op: replace, path: /spec/x, value: 2}"));
    assertEquals(List.of(), findings.sorted());
    assertEquals(2L, Trees.valueAt(treeOfFile(objects, "kafka-service.yaml"), "spec", "x"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "StatefulSet | kafak   | did you mean \"StatefulSet/kafka\"?",
        "statefulset | kafka   | did you mean \"StatefulSet/kafka\"?",
        "Deployment  | gateway | target one of the generated objects: Namespace/kafka, ServiceAccount/kafka"
      })
  void reportsMissingTarget(String kind, String name, String help) {
    render(parsePatch(kind, name, "{op: add, path: /spec/x, value: 1}"));
    Finding finding = onlyFinding();
    assertEquals("KK0010", finding.rule().id());
    assertEquals(TARGET, finding.location());
    assertTrue(finding.message().contains(kind + "/" + name), finding.message());
    assertTrue(finding.help().startsWith(help), finding.help());
  }

  @Test
  void reportsFailedOperationAndLeavesObjectUnchanged() {
    List<RenderedObject> objects = render(parsePatch(
        "Service",
        "kafka",
        "{op: add, path: /spec/x, value: 1}",
        "{op: test, path: /spec/type, value: NodePort}"));
    Finding finding = onlyFinding();
    assertEquals("KK0011", finding.rule().id());
    assertEquals("/spec/patches/0/patch/1", finding.location().pointer());
    assertEquals(
        "the \"test\" operation of this patch cannot be applied to Service/kafka: the test fails: /spec/type is \"ClusterIP\", not \"NodePort\"",
        finding.message());
    assertNull(Trees.valueAt(treeOfFile(objects, "kafka-service.yaml"), "spec", "x"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "apiVersion         | {op: replace, path: /apiVersion, value: v2}",
        "kind               | {op: replace, path: /kind, value: Pod}",
        "metadata.name      | {op: replace, path: /metadata/name, value: x}",
        "metadata.name      | {op: remove, path: /metadata}",
        "metadata.name      | {op: replace, path: /metadata, value: text}",
        "metadata.namespace | {op: remove, path: /metadata/namespace}",
        "metadata.namespace | {op: move, from: /metadata/namespace, path: /metadata/x}",
        "apiVersion         | {op: remove, path: ''}",
        "apiVersion         | {op: replace, path: '', value: []}"
      })
  void rejectsChangesToKindNameOrNamespace(String field, String operation) {
    render(parsePatch("Service", "kafka", operation));
    Finding finding = onlyFinding();
    assertEquals("KK0011", finding.rule().id());
    assertTrue(finding.message().contains("must not change " + field + ","), finding.message());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "{op: add, path: /spec/x, value: null}",
        "{op: replace, path: /spec/type, value: [{a: null}]}",
      })
  void rejectsNullValues(String operation) {
    render(parsePatch("Service", "kafka", operation));
    Finding finding = onlyFinding();
    assertEquals("KK0011", finding.rule().id());
    assertTrue(
        finding.message().contains("To delete a field, use \"op: remove\""), finding.message());
  }

  @Test
  void disablesFluxSubstitutionWhenPatchAddsVariable() {
    List<RenderedObject> objects = render(
        parsePatch("ConfigMap", "kafka-config", "{op: add, path: /data/note, value: '${HOME}'}"),
        parsePatch(
            "Service",
            "kafka",
            "{op: add, path: /metadata/annotations, value: {a: '$HOME $(x)'}}"));
    assertEquals(List.of(), findings.sorted());
    List<String> exempt = new ArrayList<>();
    for (RenderedObject object : objects) {
      Object annotation = Trees.valueAt(
          object.tree(), "metadata", "annotations", "kustomize.toolkit.fluxcd.io/substitute");
      if (annotation != null) {
        assertEquals("disabled", annotation);
        exempt.add(object.fileName());
      }
    }
    assertEquals(List.of("kafka-configmap.yaml"), exempt);
  }

  private Finding onlyFinding() {
    assertEquals(1, findings.sorted().size(), findings.sorted().toString());
    return findings.sorted().get(0);
  }

  private List<RenderedObject> render(ObjectPatch... patches) {
    return Renderer.render(Clusters.minimalCluster(), List.of(patches), findings);
  }
}
