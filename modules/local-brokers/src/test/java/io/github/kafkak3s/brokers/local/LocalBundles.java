package io.github.kafkak3s.brokers.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.Classpath;
import io.github.kafkak3s.GoodBundles;
import io.github.kafkak3s.brokers.local.PodHandle.State;
import io.github.kafkak3s.brokers.local.child.ParentWatch;
import io.github.kafkak3s.compiler.GoldenBundles;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.kafka.KafkaReleases;
import io.github.kafkak3s.core.kafka.OptionCatalogues;
import io.github.kafkak3s.manifests.LintContext;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.files.ManifestReader;
import io.github.kafkak3s.manifests.files.ManifestSet;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

/** Loads test bundles and the Kafka jars that the build resolved for them. */
public final class LocalBundles {
  private static final long TIMEOUT_SECONDS = 180;

  private LocalBundles() {}

  /** Loads the model of a golden bundle, such as {@code smallest}. */
  public static ManifestModel loadGolden(String name) throws IOException {
    return loadModel(GoldenBundles.compileToDirectory(name));
  }

  /** Loads the model of a valid hand-written bundle, such as {@code environment}. */
  public static ManifestModel loadHandWritten(String name) {
    try {
      Path directory = Jimfs.newFileSystem(Configuration.unix()).getPath("/" + name);
      CaseFiles.replaceContents(directory, GoodBundles.readFiles(name));
      return loadModel(directory);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Writes a hand-written bundle to a directory, replacing {@code text} with {@code replacement},
   * and loads its model.
   */
  public static ManifestModel loadHandWritten(
      String name, Path directory, String text, String replacement) throws IOException {
    return loadWithChange(
        GoodBundles.readFiles(name), directory, each -> each.replace(text, replacement));
  }

  /** Applies a change to each manifest, writes the results to a directory and loads the model. */
  public static ManifestModel loadWithChange(
      Map<String, String> texts, Path directory, UnaryOperator<String> change) throws IOException {
    Map<String, String> changed = new TreeMap<>(texts);
    changed.replaceAll((file, text) -> change.apply(text));
    assertNotEquals(texts, changed);
    CaseFiles.replaceContents(directory, changed);
    return loadModel(directory);
  }

  /** Loads the model of the only bundle in a directory tree. */
  public static ManifestModel loadModel(Path directory) {
    Findings findings = new Findings();
    List<ManifestSet> sets = ManifestReader.readBundles(directory, "deploy", findings);
    if (sets.size() != 1 || findings.hasErrors()) {
      throw new AssertionError(sets.size() + " bundles, " + findings.sorted());
    }
    return ManifestModel.of(sets.get(0), LintContext.NONE, new OptionCatalogues());
  }

  /** Returns the jars for a release such as {@code 4.3.1}, from the build's class path file. */
  public static KafkaJars jars(String release) throws IOException {
    List<Path> jars = new ArrayList<>(Classpath.of("kafka-" + release).jars());
    // Child processes use these packages, which users get from the plugin's jar.
    jars.add(CaseFiles.runtimeJar("provision"));
    jars.add(CaseFiles.runtimeJar("node"));
    return new KafkaJars(
        KafkaReleases.find(release).orElseThrow(),
        jars,
        Classpath.locationOf(ParentWatch.class),
        Optional.empty());
  }

  /** Starts every pod of a cluster and waits until all are ready. */
  public static void startAndAwaitReady(LocalCluster cluster)
      throws IOException, InterruptedException, LocalException {
    for (LocalPod pod : cluster.pods()) {
      assertEquals(Optional.empty(), pod.start(), pod::name);
    }
    for (LocalPod pod : cluster.pods()) {
      awaitReady(pod);
    }
  }

  /** Waits until a pod is ready, or fails with the pod's log. */
  static void awaitReady(LocalPod pod) throws IOException, InterruptedException {
    await(pod, State.READY);
  }

  /** Waits until a pod reaches a state, or fails with the pod's log on exit or timeout. */
  public static void await(LocalPod pod, State state) throws IOException, InterruptedException {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
    for (State now = pod.state(); now != state; now = pod.state()) {
      if (now == State.DOWN || System.nanoTime() > end) {
        throw new AssertionError(pod.name() + " is " + now + ", exit code " + pod.exitCode() + "\n"
            + Files.readString(pod.log()));
      }
      Thread.sleep(100);
    }
  }
}
