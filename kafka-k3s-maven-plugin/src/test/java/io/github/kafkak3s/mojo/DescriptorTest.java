package io.github.kafkak3s.mojo;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.apache.maven.plugin.descriptor.MojoDescriptor;
import org.apache.maven.plugin.descriptor.Parameter;
import org.apache.maven.plugin.descriptor.PluginDescriptor;
import org.apache.maven.plugin.descriptor.PluginDescriptorBuilder;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.w3c.dom.NodeList;

/** Tests the generated Maven plugin descriptor. */
class DescriptorTest {
  private static final Map<String, MojoDescriptor> GOALS = new TreeMap<>();

  private static final Pattern GOAL_NAME_PREFIX =
      Pattern.compile("^(rehearse|local|forward|upgrade)([A-Z])");

  /** The properties that Maven and Failsafe use to skip tests. */
  private static final Map<String, String> STANDARD_SKIP_PROPERTIES =
      Map.of("skipTests", "skipTests", "skipITs", "skipITs", "mavenTestSkip", "maven.test.skip");

  @BeforeAll
  static void loadPluginDescriptor() throws Exception {
    try (Reader in = new InputStreamReader(
        DescriptorTest.class.getResourceAsStream("/META-INF/maven/plugin.xml"),
        StandardCharsets.UTF_8)) {
      PluginDescriptor plugin = new PluginDescriptorBuilder().build(in);
      assertEquals("kafka-k3s", plugin.getGoalPrefix());
      plugin.getMojos().forEach(goal -> GOALS.put(goal.getGoal(), goal));
    }
  }

  @Test
  void allGoalsAreThreadSafeAndResolveNoDependencies() {
    assertTrue(GOALS.size() >= 4, GOALS.keySet().toString());
    GOALS.forEach((name, goal) -> {
      assertTrue(goal.isThreadSafe(), name);
      assertNull(goal.getDependencyResolutionRequired(), name);
      assertNull(goal.getDependencyCollectionRequired(), name);
    });
  }

  @Test
  void lifecycleGoalsHaveDefaultPhases() {
    Map<String, String> phases = new TreeMap<>();
    GOALS.forEach((name, goal) -> {
      if (goal.getPhase() != null) {
        phases.put(name, goal.getPhase());
      }
    });
    assertEquals(
        Map.of(
            "check", "verify",
            "lint", "verify",
            "start", "pre-integration-test",
            "stop", "post-integration-test"),
        phases);
  }

  /**
   * Every goal must work with just a kafka.yaml and no POM, except the goals that start and stop
   * brokers for a module's tests.
   */
  @Test
  void onlyStartAndStopNeedAProject() {
    Set<String> needy = new TreeSet<>(GOALS.keySet());
    needy.removeIf(name -> !GOALS.get(name).isProjectRequired());
    assertEquals(Set.of("start", "stop"), needy);
  }

  /** Eclipse shows an error marker for a bound goal that is missing from the lifecycle mapping. */
  @Test
  void m2eMappingListsEveryGoal() throws Exception {
    Set<String> known = new TreeSet<>();
    try (InputStream in =
        DescriptorTest.class.getResourceAsStream("/META-INF/m2e/lifecycle-mapping-metadata.xml")) {
      NodeList goals = DocumentBuilderFactory.newInstance()
          .newDocumentBuilder()
          .parse(in)
          .getElementsByTagName("goal");
      for (int i = 0; i < goals.getLength(); i++) {
        known.add(goals.item(i).getTextContent());
      }
    }
    assertEquals(GOALS.keySet(), known);
  }

  @Test
  void parametersAreDocumentedAndMatchPropertyNames() {
    GOALS.forEach((name, goal) -> {
      assertFalse(goal.getDescription().isBlank(), name);
      if (!name.equals("help")) {
        assertNotNull(goal.getParameterMap().get("skip"), name);
        goal.getParameters().stream()
            .filter(Parameter::isEditable)
            .forEach(parameter -> assertNamedLikeItsProperty(goal, parameter));
      }
    });
  }

  /**
   * Maven injects a parameter into the first field with that name in the class hierarchy, so an
   * unrelated field in a subclass could receive the value.
   */
  @Test
  void noFieldHidesAParameter() throws Exception {
    for (MojoDescriptor goal : GOALS.values()) {
      // Skip the help goal, because maven-plugin-plugin generates it.
      for (Parameter parameter :
          goal.getGoal().equals("help") ? List.<Parameter>of() : goal.getParameters()) {
        Class<?> type = Class.forName(goal.getImplementation());
        while (Stream.of(type.getDeclaredFields())
            .noneMatch(field -> field.getName().equals(parameter.getName()))) {
          type = type.getSuperclass();
        }
        assertEquals(
            parameter.getType(),
            type.getDeclaredField(parameter.getName()).getType().getName(),
            goal.getGoal() + " " + parameter.getName());
      }
    }
  }

  /** The parameter types to which Maven can convert any string without an error. */
  private static final Set<String> ALLOWED_PARAMETER_TYPES =
      Set.of("java.lang.String", "java.io.File", "java.util.List", "java.util.Set", "boolean");

  private static void assertNamedLikeItsProperty(MojoDescriptor goal, Parameter parameter) {
    String expression =
        goal.getMojoConfiguration().getChild(parameter.getName()).getValue("");
    String name = parameter.getName();
    assertEquals(
        "${" + expectedPropertyName(goal.getGoal(), name) + "}", expression, goal.getGoal());
    assertFalse(parameter.getDescription().isBlank(), parameter.getName());
    // Disallow numeric types, because Maven's error for an invalid number mentions a Java class
    // instead of the expected format.
    assertTrue(ALLOWED_PARAMETER_TYPES.contains(parameter.getType()), parameter.getName());
  }

  private static String expectedPropertyName(String goal, String name) {
    if (STANDARD_SKIP_PROPERTIES.containsKey(name)) {
      return STANDARD_SKIP_PROPERTIES.get(name);
    }
    // These properties have no kafka-k3s prefix, because users type them often.
    if (goal.equals("explain") && List.of("rule", "page", "pod", "schema").contains(name)) {
      return name;
    }
    // A parameter named skipXyz maps to the property kafka-k3s.xyz.skip, even in goals other than
    // xyz.
    if (name.startsWith("skip") && name.length() > "skip".length()) {
      return "kafka-k3s." + name.substring(4).toLowerCase(Locale.ROOT) + ".skip";
    }
    // A parameter such as rehearseHeap maps to kafka-k3s.rehearse.heap. Its name includes the goal,
    // because all goals share the plugin configuration in the POM.
    return "kafka-k3s."
        + GOAL_NAME_PREFIX
            .matcher(name)
            .replaceAll(part -> part.group(1) + "." + part.group(2).toLowerCase(Locale.ROOT));
  }
}
