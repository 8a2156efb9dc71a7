package io.github.kafkak3s.compiler.transition;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.cel.common.CelException;
import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.yaml.JsonWriter;
import io.github.kafkak3s.core.yaml.YamlTrees;
import io.github.kafkak3s.manifests.bundle.Bundle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * Simulates the API server's admission control. Collects requests and evaluates them in one batch
 * with {@link PolicyEvaluator}. The system property {@code kafka-k3s.admission} selects an
 * alternative evaluator, which {@code tools/testing/admission/build} builds from the API server's
 * source code.
 */
final class AdmissionSimulator {

  private final List<Map<String, Object>> inputs = new ArrayList<>();

  /** Sets the bundles that are installed for the following requests. */
  void install(List<Bundle> bundles) {
    List<Map<String, Object>> all = new ArrayList<>();
    bundles.forEach(bundle -> all.addAll(parseObjects(bundle).values()));
    installObjects(all, filterByKind(all, "Namespace"));
  }

  /** Installs the first bundle for the following requests, with the given Namespace object. */
  void install(List<Bundle> bundles, Map<String, Object> namespace) {
    installObjects(List.copyOf(parseObjects(bundles.get(0)).values()), List.of(namespace));
  }

  private void installObjects(List<Map<String, Object>> all, List<Map<String, Object>> namespaces) {
    Map<String, Object> input = new LinkedHashMap<>();
    input.put("policies", filterByKind(all, "ValidatingAdmissionPolicy"));
    input.put("bindings", filterByKind(all, "ValidatingAdmissionPolicyBinding"));
    input.put("namespaces", namespaces);
    input.put("requests", new ArrayList<Map<String, Object>>());
    inputs.add(input);
  }

  private static List<Map<String, Object>> filterByKind(
      List<Map<String, Object>> objects, String kind) {
    return objects.stream().filter(object -> object.get("kind").equals(kind)).toList();
  }

  /** Adds an update request for every object that is in both bundles. */
  void addBundleUpdateRequests(String name, Bundle before, Bundle after) {
    Map<String, Map<String, Object>> old = parseObjects(before);
    parseObjects(after).forEach((id, object) -> {
      // Skip policies and their bindings, because admission policies do not apply to them.
      if (old.containsKey(id) && !id.startsWith("ValidatingAdmission")) {
        addUpdateRequest(name + ", " + object.get("kind"), old.get(id), object);
      }
    });
  }

  void addUpdateRequest(String name, Map<String, Object> old, Map<String, Object> object) {
    addRequest(name, "UPDATE", "", old, object, Map.of());
  }

  void addDeleteRequest(String name, Map<String, Object> old) {
    addRequest(name, "DELETE", "", old, null, Map.of());
  }

  /**
   * Adds a request.
   *
   * @param subresource the subresource; empty for none
   * @param old the existing object
   * @param object the new object; null for a deletion
   */
  void addRequest(
      String name,
      String operation,
      String subresource,
      Map<String, Object> old,
      Map<String, Object> object,
      Map<String, Object> options) {
    String kind = (String) old.get("kind");
    String api = (String) old.get("apiVersion");
    int slash = api.indexOf('/');
    Map<String, Object> request = new LinkedHashMap<>();
    request.put("name", name);
    request.put("operation", operation);
    request.put(
        "group", subresource.equals("scale") ? "apps" : api.substring(0, Math.max(0, slash)));
    request.put("version", api.substring(slash + 1));
    request.put("kind", kind);
    request.put(
        "resource", subresource.equals("scale") ? "statefulsets" : pluralResourceName(kind));
    request.put("sub", subresource);
    Map<?, ?> metadata = (Map<?, ?>) old.get("metadata");
    Object namespace = kind.equals("Namespace") ? metadata.get("name") : metadata.get("namespace");
    request.put("namespace", namespace == null ? "" : namespace);
    request.put("objectName", metadata.get("name"));
    request.put("oldObject", old);
    if (object != null) {
      request.put("object", object);
    }
    request.put("options", options);
    @SuppressWarnings("unchecked")
    List<Map<String, Object>> all =
        (List<Map<String, Object>>) inputs.get(inputs.size() - 1).get("requests");
    all.add(request);
  }

  private static String pluralResourceName(String kind) {
    String name = kind.toLowerCase(Locale.ROOT);
    return name.endsWith("y") ? name.substring(0, name.length() - 1) + "ies" : name + "s";
  }

  /** Returns the objects of a bundle by kind and name. */
  static Map<String, Map<String, Object>> parseObjects(Bundle bundle) {
    Map<String, Map<String, Object>> objects = new TreeMap<>();
    bundle.manifestFiles().forEach((name, file) -> {
      if (!name.equals(Bundle.KUSTOMIZATION)) {
        file.documents(name, new Findings()).forEach(node -> {
          @SuppressWarnings("unchecked")
          Map<String, Object> object = (Map<String, Object>) YamlTrees.toSortedTree(node);
          // Drop the large fields that no policy reads.
          object.keySet().removeAll(List.of("data", "binaryData"));
          if (object.get("spec") instanceof Map<?, ?> spec) {
            spec.remove("template");
          }
          objects.put(node.textAt("kind") + "/" + node.textAt("metadata", "name"), object);
        });
      }
    });
    return objects;
  }

  /** Evaluates all requests and returns the decisions by request name, in order. */
  Map<String, String> evaluateRequests() throws CelException, IOException, InterruptedException {
    String program = System.getProperty("kafka-k3s.admission");
    return program == null ? PolicyEvaluator.evaluate(inputs) : evaluateWithProgram(program);
  }

  private Map<String, String> evaluateWithProgram(String program)
      throws IOException, InterruptedException {
    Path directory = Files.createDirectories(CaseFiles.forkDirectory("admission"));
    Path input = Files.writeString(directory.resolve("requests.json"), JsonWriter.write(inputs));
    Path output = directory.resolve("decisions.txt");
    Path errors = directory.resolve("errors.txt");
    Process process = new ProcessBuilder(program)
        .redirectInput(input.toFile())
        .redirectOutput(output.toFile())
        .redirectError(errors.toFile())
        .start();
    assertEquals(0, process.waitFor(), () -> read(errors));
    Map<String, String> decisions = new LinkedHashMap<>();
    read(output).lines().forEach(line -> {
      int colon = line.indexOf(": ");
      decisions.put(line.substring(0, colon), line.substring(colon + 2));
    });
    return decisions;
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      return e.toString();
    }
  }
}
