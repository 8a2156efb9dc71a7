package io.github.kafkak3s.brokers.local;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.Classpath;
import io.github.kafkak3s.brokers.local.LocalSettings.Addressing;
import io.github.kafkak3s.brokers.local.PodHandle.State;
import io.github.kafkak3s.compiler.SampleBundles;
import io.github.kafkak3s.manifests.ManifestModel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.condition.OS;

/**
 * The class path of the brokers, tools and clients that the system tests start: a Kafka release and
 * the test classes.
 *
 * <p>The tests start hundreds of JVMs of the default release, so each test JVM first records a
 * {@link ClassArchive} for that release, as {@code rehearse} does.
 */
public final class TestKafkaJars {
  private static KafkaJars defaultRelease;

  private TestKafkaJars() {}

  /** Returns the class path for a release such as {@code 4.3.1}. */
  public static synchronized KafkaJars of(String release) throws IOException {
    // Only a cluster with one loopback address per pod records an archive, which needs Linux.
    if (!release.equals(SampleBundles.RELEASE) || !OS.LINUX.isCurrentOs()) {
      return withTestClasses(release);
    }
    if (defaultRelease == null) {
      defaultRelease = withClassArchive(withTestClasses(release));
    }
    return defaultRelease;
  }

  private static KafkaJars withTestClasses(String release) throws IOException {
    KafkaJars kafka = LocalBundles.jars(release);
    List<Path> jars = new ArrayList<>(kafka.jars());
    jars.add(Classpath.locationOf(TestKafkaJars.class));
    jars.add(Classpath.locationOf(CaseFiles.class));
    return new KafkaJars(kafka.release(), jars, kafka.childClasses(), kafka.archives());
  }

  private static KafkaJars withClassArchive(KafkaJars kafka) throws IOException {
    Path directory = Files.createDirectories(CaseFiles.forkDirectory("class-archive"));
    RunDirectory.deleteRecursively(directory);
    List<Path> jars = new ArrayList<>();
    for (Path entry : kafka.jars()) {
      jars.add(asJar(entry, directory));
    }
    KafkaJars archived = new KafkaJars(
        kafka.release(), jars, asJar(kafka.childClasses(), directory), Optional.of(directory));
    startAndStopBroker(archived, directory.resolve("broker"));
    return archived;
  }

  /** Packs a class path entry if it is a directory, because the JVM archives only jars. */
  private static Path asJar(Path entry, Path outputDirectory) throws IOException {
    if (!Files.isDirectory(entry)) {
      return entry;
    }
    Path jar = Files.createTempFile(Files.createDirectories(outputDirectory), "classes", ".jar");
    int exitCode = ToolProvider.findFirst("jar")
        .orElseThrow()
        .run(System.out, System.err, "--create", "--file=" + jar, "-C", entry.toString(), ".");
    assertEquals(0, exitCode, "Cannot pack " + entry);
    return jar;
  }

  /** The broker writes the archive when it stops gracefully. */
  private static void startAndStopBroker(KafkaJars jars, Path directory) throws IOException {
    ManifestModel bundle = LocalBundles.loadGolden("single");
    LocalSettings settings =
        new LocalSettings(directory, Addressing.OWN_ADDRESSES, Optional.empty(), false);
    try (LocalCluster cluster =
        LocalCluster.prepare(bundle, bundle.clusters().get(0), jars, settings)) {
      LocalBundles.startAndAwaitReady(cluster);
      LocalPod broker = cluster.pods().get(0);
      broker.terminate();
      LocalBundles.await(broker, State.DOWN);
      // A pod saves its archive at its next start.
      broker.start();
    } catch (LocalException e) {
      throw new IOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException(e);
    }
  }
}
