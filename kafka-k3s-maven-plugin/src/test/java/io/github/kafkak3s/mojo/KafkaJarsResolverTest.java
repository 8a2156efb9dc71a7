package io.github.kafkak3s.mojo;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.Classpath;
import io.github.kafkak3s.brokers.local.KafkaJars;
import io.github.kafkak3s.brokers.local.child.ParentWatch;
import io.github.kafkak3s.compiler.SampleBundles;
import io.github.kafkak3s.core.kafka.KafkaRelease;
import io.github.kafkak3s.core.kafka.KafkaReleases;
import io.github.kafkak3s.tasks.TaskExecutionException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import javax.inject.Inject;
import org.apache.maven.api.plugin.testing.MojoTest;
import org.apache.maven.plugin.logging.Log;
import org.apache.maven.plugin.logging.SystemStreamLog;
import org.apache.maven.repository.internal.MavenRepositorySystemUtils;
import org.eclipse.aether.DefaultRepositorySystemSession;
import org.eclipse.aether.RepositorySystem;
import org.eclipse.aether.repository.LocalArtifactRequest;
import org.eclipse.aether.repository.LocalArtifactResult;
import org.eclipse.aether.repository.LocalRepository;
import org.eclipse.aether.repository.LocalRepositoryManager;
import org.eclipse.aether.repository.RemoteRepository;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests resolving Kafka with Maven's real resolver against this build's local repository. */
@MojoTest
@Tag("slow")
class KafkaJarsResolverTest {
  @Inject
  private RepositorySystem system;

  static List<String> releases() {
    return SampleBundles.RELEASES;
  }

  @ParameterizedTest
  @MethodSource("releases")
  void resolvesSameJarsAsTestClasspath(String version) throws Exception {
    // Exclude the jar for the bin/kafka-*.sh tools, which is on the test classpath but is not
    // needed by brokers.
    List<Path> jars = Classpath.of("kafka-" + version).jars().stream()
        .filter(jar -> !jar.endsWith("kafka-tools-" + version + ".jar"))
        .toList();
    KafkaJars found = resolver(repositoryOf(jars), List.of()).resolve(release(version));
    assertEquals(fileNames(jars), fileNames(found.jars()));
    assertTrue(found.jars().stream().allMatch(Files::isRegularFile));
    assertEquals(Classpath.locationOf(ParentWatch.class), found.childClasses());
  }

  @Test
  void fallsBackToLatestKnownPatchRelease() throws Exception {
    List<String> said = new ArrayList<>();
    Log log = new SystemStreamLog() {
      @Override
      public void warn(CharSequence line) {
        said.add(line.toString());
      }
    };
    Path repository = repositoryOf(Classpath.of("kafka-4.4.0").jars());
    KafkaJars found = resolver(repository, List.of()).resolve(release("4.4.99"), new MavenLog(log));
    assertEquals("4.4.0", found.release().version());
    assertEquals(
        List.of("Kafka 4.4.99 is not in the Maven repositories, so Kafka 4.4.0 runs instead"),
        said);
  }

  @Test
  void reportsMissingArtifactWithoutCredentials(@TempDir Path empty) {
    RemoteRepository secret = new RemoteRepository.Builder(
            "ours", "default", "https://reader:hunter2@repo.example/maven")
        .build();
    KafkaJarsResolver resolver = resolver(empty, List.of(secret));
    TaskExecutionException fault =
        assertThrows(TaskExecutionException.class, () -> resolver.resolve(release("4.3.1")));
    String said = fault.getMessage();
    assertTrue(
        said.startsWith(
            "Kafka 4.3.1 cannot be started without org.apache.kafka:kafka_2.13:jar:4.3.1:"
                + " Cannot access ours (https://repo.example/maven) in offline mode"),
        said);
    assertTrue(said.contains("ours (https://repo.example/maven)\nMaven is in offline mode"), said);
    assertTrue(
        said.endsWith("While you are online, download Kafka with mvn kafka-k3s:go-offline"), said);
    assertFalse(said.contains("hunter2"), said);
  }

  @Test
  void reportsMissingTransitiveDependency() throws Exception {
    List<Path> jars = Classpath.of("kafka-4.3.1").jars();
    Path jar = jars.get(1);
    Path repository = repositoryOf(jars);
    String artifact = jar.getParent().getParent().getFileName().toString();
    KafkaJarsResolver resolver = resolver(repository, List.of(), artifact);
    TaskExecutionException fault =
        assertThrows(TaskExecutionException.class, () -> resolver.resolve(release("4.3.1")));
    assertTrue(
        fault.getMessage().contains("kafka_2.13:jar:4.3.1 with its dependency "),
        fault.getMessage());
    assertTrue(fault.getMessage().contains(":" + artifact + ":jar:"), fault.getMessage());
  }

  private KafkaJarsResolver resolver(Path repository, List<RemoteRepository> remote) {
    return resolver(repository, remote, "");
  }

  /** Returns a resolver whose local repository hides the jar of one artifact. */
  private KafkaJarsResolver resolver(
      Path repository, List<RemoteRepository> remote, String hidden) {
    DefaultRepositorySystemSession session = MavenRepositorySystemUtils.newSession();
    session.setOffline(true);
    session.setSystemProperties(System.getProperties());
    // Use the "simple" layout, which accepts a cached artifact regardless of the repository that it
    // came from.
    LocalRepository local = new LocalRepository(repository.toFile(), "simple");
    LocalRepositoryManager manager = system.newLocalRepositoryManager(session, local);
    session.setLocalRepositoryManager((LocalRepositoryManager) Proxy.newProxyInstance(
        LocalRepositoryManager.class.getClassLoader(),
        new Class<?>[] {LocalRepositoryManager.class},
        (proxy, method, arguments) -> {
          boolean isHidden = arguments != null
              && arguments.length > 1
              && arguments[1] instanceof LocalArtifactRequest request
              && request.getArtifact().getArtifactId().equals(hidden)
              && request.getArtifact().getExtension().equals("jar");
          return isHidden
              ? new LocalArtifactResult((LocalArtifactRequest) arguments[1])
              : method.invoke(manager, arguments);
        }));
    return new KafkaJarsResolver(system, session, remote, "mvn kafka-k3s:go-offline");
  }

  private static KafkaRelease release(String version) {
    return KafkaReleases.find(version).orElseThrow();
  }

  /** Returns the root of the local repository that contains the jars. */
  private static Path repositoryOf(List<Path> jars) {
    Path kafka = jars.stream()
        .filter(jar -> jar.getFileName().toString().startsWith("kafka_2.13-"))
        .findFirst()
        .orElseThrow();
    // The jar's path is <repository>/org/apache/kafka/kafka_2.13/<version>/<jar>, so the repository
    // root is six levels up.
    return kafka.getParent().getParent().getParent().getParent().getParent().getParent();
  }

  private static Set<String> fileNames(Collection<Path> jars) {
    Set<String> names = new TreeSet<>();
    jars.forEach(jar -> names.add(jar.getFileName().toString()));
    return names;
  }
}
