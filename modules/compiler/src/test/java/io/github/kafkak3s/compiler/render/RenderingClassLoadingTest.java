package io.github.kafkak3s.compiler.render;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.api.builder.Editable;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.github.kafkak3s.compiler.KafkaCompiler;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.manifests.bundle.Bundle;
import io.github.kafkak3s.node.ReadinessAgent;
import io.github.kafkak3s.program.state.DesiredState;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;

/**
 * Tests that rendering loads neither Jackson nor the Fabric8 builders, whose hundreds of classes
 * would dominate the time of {@code generate}.
 */
class RenderingClassLoadingTest {
  @Test
  void compilesGoldenBundlesWithoutLoadingJacksonOrBuilders() throws Exception {
    Set<String> loaded = new TreeSet<>();
    try (ModelLoader loader = new ModelLoader(loaded);
        Stream<Path> files = Files.walk(Path.of("src/test/resources/bundles").toAbsolutePath())) {
      Class<?> findings = loader.loadClass(Findings.class.getName());
      Method compile = loader
          .loadClass(KafkaCompiler.class.getName())
          .getMethod("compile", Path.class, Path.class, findings);
      for (Path file : files.filter(each -> each.endsWith("kafka.yaml")).toList()) {
        Object compilation = compile.invoke(
            null, file.getParent(), file, findings.getDeclaredConstructor().newInstance());
        assertNotEquals(Optional.empty(), compilation, file::toString);
      }
    }
    assertTrue(loaded.contains(StatefulSet.class.getName()), "the loader saw no model");
    assertEquals(
        List.of(),
        loaded.stream()
            .filter(name -> name.matches(".*jackson.*|io\\.fabric8.*(Builder|Fluent).*"))
            .toList());
  }

  /** An isolated class loader for the plugin and model classes, without Jackson. */
  private static final class ModelLoader extends URLClassLoader {
    private final Set<String> asked;

    ModelLoader(Set<String> asked) {
      super(
          Stream.of(
                  Renderer.class,
                  Findings.class,
                  Bundle.class,
                  ReadinessAgent.class,
                  DesiredState.class,
                  Yaml.class,
                  Editable.class,
                  Namespace.class,
                  StatefulSet.class,
                  NetworkPolicy.class,
                  PodDisruptionBudget.class)
              .map(type -> type.getProtectionDomain().getCodeSource().getLocation())
              .distinct()
              .toArray(URL[]::new),
          ClassLoader.getPlatformClassLoader());
      this.asked = asked;
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
      asked.add(name);
      return super.findClass(name);
    }
  }
}
