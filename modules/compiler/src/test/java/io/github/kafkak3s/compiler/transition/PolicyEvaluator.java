package io.github.kafkak3s.compiler.transition;

import dev.cel.bundle.Cel;
import dev.cel.bundle.CelFactory;
import dev.cel.common.CelException;
import dev.cel.common.types.SimpleType;
import dev.cel.extensions.CelExtensions;
import dev.cel.parser.CelStandardMacro;
import dev.cel.runtime.CelRuntime;
import java.util.AbstractMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Evaluates ValidatingAdmissionPolicies like the API server, with the Java implementation of CEL.
 */
final class PolicyEvaluator {
  private static final Cel CEL = CelFactory.standardCelBuilder()
      .setStandardMacros(CelStandardMacro.STANDARD_MACROS)
      .addCompilerLibraries(CelExtensions.strings(), CelExtensions.optional())
      .addRuntimeLibraries(CelExtensions.strings(), CelExtensions.optional())
      .addVar("object", SimpleType.DYN)
      .addVar("oldObject", SimpleType.DYN)
      .addVar("request", SimpleType.DYN)
      .addVar("namespaceObject", SimpleType.DYN)
      .addVar("variables", SimpleType.DYN)
      .build();

  private static final Map<Object, CelRuntime.Program> PROGRAMS = new HashMap<>();

  private final Map<String, Object> namespaces = new HashMap<>();
  private final List<Map<String, Object>> policies;

  private PolicyEvaluator(Map<String, Object> input) {
    this.policies = list(input.get("policies"));
    for (Map<String, Object> namespace : list(input.get("namespaces"))) {
      namespaces.put((String) at(namespace, "metadata", "name"), namespace);
    }
  }

  /**
   * Returns {@code allowed} or the denial message for each request, by request name.
   *
   * @param inputs maps with the keys {@code policies}, {@code namespaces} and {@code requests}
   */
  static Map<String, String> evaluate(List<Map<String, Object>> inputs) throws CelException {
    Map<String, String> decisions = new LinkedHashMap<>();
    for (Map<String, Object> input : list(plain(inputs))) {
      PolicyEvaluator evaluator = new PolicyEvaluator(input);
      for (Map<String, Object> request : list(input.get("requests"))) {
        decisions.put((String) request.get("name"), evaluator.decide(request));
      }
    }
    return decisions;
  }

  private String decide(Map<String, Object> request) throws CelException {
    for (Map<String, Object> policy : policies) {
      Map<String, Object> spec = map(policy.get("spec"));
      if (isMatched(map(spec.get("matchConstraints")), request)) {
        String denied = decide(spec, request);
        if (!denied.isEmpty()) {
          return denied;
        }
      }
    }
    return "allowed";
  }

  private boolean isMatched(Map<String, Object> constraints, Map<String, Object> request) {
    String namespace = (String) request.getOrDefault("namespace", "");
    Object wanted =
        at(constraints, "namespaceSelector", "matchLabels", "kubernetes.io/metadata.name");
    return (namespace.isEmpty() || namespace.equals(wanted))
        && list(constraints.get("resourceRules")).stream()
            .anyMatch(rule -> has(rule, "operations", request.get("operation"))
                && has(rule, "apiGroups", request.get("group"))
                && has(rule, "apiVersions", request.get("version"))
                && has(rule, "resources", resource(request)));
  }

  private static String resource(Map<String, Object> request) {
    String sub = (String) request.getOrDefault("sub", "");
    return request.get("resource") + (sub.isEmpty() ? "" : "/" + sub);
  }

  private static boolean has(Map<String, Object> rule, String field, Object value) {
    List<?> values = (List<?>) rule.get(field);
    return values.contains(value) || values.contains("*");
  }

  private String decide(Map<String, Object> spec, Map<String, Object> request) throws CelException {
    Map<String, Object> admission = new HashMap<>();
    admission.put("operation", request.get("operation"));
    admission.put(
        "resource", Map.of("group", request.get("group"), "resource", request.get("resource")));
    admission.put("options", request.getOrDefault("options", Map.of()));
    // Set these fields only if they are not empty, because the API server omits empty fields.
    Map.of("sub", "subResource", "namespace", "namespace", "objectName", "name")
        .forEach((from, to) -> {
          if (!"".equals(request.getOrDefault(from, ""))) {
            admission.put(to, request.get(from));
          }
        });
    Map<String, Object> values = new HashMap<>();
    values.put("request", admission);
    values.put("object", orNull(request.get("object")));
    values.put("oldObject", orNull(request.get("oldObject")));
    boolean isNamespace = "namespaces".equals(request.get("resource"));
    values.put(
        "namespaceObject",
        orNull(isNamespace ? null : namespaces.get(request.getOrDefault("namespace", ""))));
    for (Map<String, Object> condition : list(spec.get("matchConditions"))) {
      if (!Boolean.TRUE.equals(eval(condition.get("expression"), values))) {
        return "";
      }
    }
    values.put("variables", new Lazy(list(spec.get("variables")), values));
    for (Map<String, Object> validation : list(spec.get("validations"))) {
      if (!Boolean.TRUE.equals(eval(validation.get("expression"), values))) {
        Object message = validation.get("messageExpression");
        return String.valueOf(message == null ? validation.get("message") : eval(message, values));
      }
    }
    return "";
  }

  private static Object orNull(Object value) {
    return value == null ? dev.cel.common.values.NullValue.NULL_VALUE : value;
  }

  private static Object eval(Object expression, Map<String, Object> values) throws CelException {
    CelRuntime.Program program = PROGRAMS.get(expression);
    if (program == null) {
      program = CEL.createProgram(CEL.compile((String) expression).getAst());
      PROGRAMS.put(expression, program);
    }
    return program.eval(values);
  }

  /** The policy's variables. As in the API server, each is evaluated once, on its first use. */
  private static final class Lazy extends AbstractMap<String, Object> {
    private final Map<String, Object> expressions = new LinkedHashMap<>();
    private final Map<Object, Object> results = new HashMap<>();
    private final Map<String, Object> values;

    Lazy(List<Map<String, Object>> variables, Map<String, Object> values) {
      variables.forEach(each -> expressions.put((String) each.get("name"), each.get("expression")));
      this.values = values;
    }

    @Override
    public boolean containsKey(Object key) {
      return expressions.containsKey(key);
    }

    @Override
    public Object get(Object key) {
      try {
        // Variables refer to each other, and computeIfAbsent does not allow recursion.
        if (!results.containsKey(key)) {
          results.put(key, eval(expressions.get(key), values));
        }
        return results.get(key);
      } catch (CelException e) {
        throw new IllegalStateException("variables." + key, e);
      }
    }

    @Override
    public Set<Entry<String, Object>> entrySet() {
      return expressions.entrySet();
    }
  }

  /** Converts parsed YAML for CEL: integers become 64-bit and null fields are removed. */
  private static Object plain(Object tree) {
    if (tree instanceof Integer number) {
      return number.longValue();
    }
    if (tree instanceof Map<?, ?> map) {
      Map<String, Object> copy = new TreeMap<>();
      map.forEach((key, value) -> copy.put((String) key, plain(value)));
      copy.values().removeIf(value -> value == null);
      return copy;
    }
    return tree instanceof List<?> items
        ? items.stream().map(PolicyEvaluator::plain).toList()
        : tree;
  }

  private static Object at(Map<String, Object> tree, String... path) {
    Object node = tree;
    for (String step : path) {
      node = map(node).get(step);
    }
    return node;
  }

  @SuppressWarnings("unchecked")
  private static Map<String, Object> map(Object tree) {
    return (Map<String, Object>) tree;
  }

  @SuppressWarnings("unchecked")
  private static List<Map<String, Object>> list(Object tree) {
    return tree == null ? List.of() : (List<Map<String, Object>>) tree;
  }
}
