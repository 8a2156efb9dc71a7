package io.github.kafkak3s.lint;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.core.diagnostics.Resources;
import io.github.kafkak3s.manifests.LintContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;

/**
 * Compares the lint findings with results recorded from a Kubernetes 1.34.3 API server. The server
 * accepted the base manifests, and rejected them after each of the listed edits. An edit removes a
 * field or changes its value.
 */
class ApiServerTest {
  private static final String MANIFESTS =
      Resources.readText(ApiServerTest.class, "/lint/api-server/manifests.yaml");

  private final List<RegisteredRule> rules = Bundles.rulesWithIds("KK1003", "KK1004", "KK1013");

  @Test
  void acceptsManifestsThatApiServerAccepts() {
    assertEquals(List.of(), lintFindings(MANIFESTS));
  }

  @Test
  void reportsEveryEditThatApiServerRejects() {
    List<String> missed = new ArrayList<>();
    String object = "";
    for (String line :
        Resources.readText(ApiServerTest.class, "/lint/api-server/rejected.txt").split("\n")) {
      if (!line.startsWith(" ")) {
        object = line;
      } else if (lintFindings(applyEdit(object, line.strip())).isEmpty()) {
        missed.add(object + line);
      }
    }
    assertEquals(List.of(), missed);
  }

  private List<String> lintFindings(String text) {
    return Bundles.runRules(rules, Bundles.parse(Map.of("a.yaml", text), LintContext.NONE)).stream()
        .map(each -> each.finding().toString())
        .toList();
  }

  private static String applyEdit(String object, String edit) {
    Yaml yaml = new Yaml();
    for (Object document :
        StreamSupport.stream(yaml.loadAll(MANIFESTS).spliterator(), false).toList()) {
      Map<?, ?> map = (Map<?, ?>) document;
      String name = map.get("kind") + " " + ((Map<?, ?>) map.get("metadata")).get("name");
      if (name.equals(object)) {
        String[] words = edit.split(" = ");
        editAtPath(map, List.of(words[0].split("\\.")), words);
        return yaml.dump(map);
      }
    }
    throw new AssertionError("no " + object);
  }

  @SuppressWarnings("unchecked")
  private static void editAtPath(Object node, List<String> path, String[] tokens) {
    String step = path.get(0);
    if (path.size() > 1) {
      Object next = node instanceof List<?> list
          ? list.get(Integer.parseInt(step))
          : ((Map<?, ?>) node).get(step);
      editAtPath(next, path.subList(1, path.size()), tokens);
    } else if (node instanceof List<?> list) {
      ((List<Object>) list).set(Integer.parseInt(step), new Yaml().load(tokens[1]));
    } else if (tokens.length == 1) {
      ((Map<?, ?>) node).remove(step);
    } else {
      ((Map<Object, Object>) node).put(step, new Yaml().load(tokens[1]));
    }
  }
}
