package io.github.kafkak3s.operations.status;

import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.compiler.GoldenBundles;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.operations.status.model.CommittedManifests;
import io.github.kafkak3s.operations.status.problem.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Loads the cluster states of {@code states.yaml}, and the manifests that they run. */
final class SimulatedStates {
  /** Matches a jar in a ConfigMap. The group ends after the first 300 bytes. */
  private static final Pattern JAR_ENTRY = Pattern.compile("(\\.jar: UEsD\\S{396})\\S+");

  /** The bundles by name. Hundreds of states share a few bundles, which are slow to compile. */
  private static final Map<String, CommittedManifests> BUNDLES = new HashMap<>();

  private SimulatedStates() {}

  static List<YamlNode> loadStates() throws Exception {
    return YamlNodes.parseAll(
        Files.readString(CaseFiles.groupDirectory("status").resolve("states.yaml")));
  }

  /** Returns the problems of a bundle in a state, which has the format of {@code states.yaml}. */
  static List<Problem> problemsOf(String bundle, String state) throws Exception {
    return new SimulatedKubernetes(loadCommittedManifests(bundle), YamlNodes.parse(state))
        .problems();
  }

  /** Loads the manifests from a directory next to {@code states.yaml}, or from a golden bundle. */
  static CommittedManifests loadCommittedManifests(String name) throws Exception {
    if (!BUNDLES.containsKey(name)) {
      BUNDLES.put(name, readBundle(name));
    }
    return BUNDLES.get(name);
  }

  private static CommittedManifests readBundle(String name) throws Exception {
    Path own = CaseFiles.groupDirectory("status").resolve(name);
    Path deploy = switch (name) {
      case "grown" -> GoldenBundles.compileScaledUpCluster();
      case "grown-brokers" -> GoldenBundles.compileScaledUpCluster("""
          controllers: {roles: [controller], firstNodeId: 0, replicas: 3, storage: {size: 1Gi}},
              brokers: {roles: [broker], firstNodeId: 100, replicas: %s, storage: {size: 10Gi}}""");
      default ->
        ScaledBundles.hasBundle(name)
            ? ScaledBundles.compileToDirectory(name)
            : Files.exists(own) ? own : GoldenBundles.compileToDirectory(name);
    };
    return CommittedManifests.find(copyWithTruncatedJars(deploy), "deploy", new Findings())
        .get(0);
  }

  /**
   * Returns an in-memory copy of a bundle. {@code status} does not open the jars, but they are most
   * of the text that it would parse for each state.
   */
  private static Path copyWithTruncatedJars(Path deploy) throws IOException {
    Map<String, String> files = CaseFiles.readFiles(deploy);
    files.replaceAll((name, text) -> JAR_ENTRY.matcher(text).replaceAll("$1"));
    Path copy = Jimfs.newFileSystem(Configuration.unix()).getPath("/deploy");
    CaseFiles.replaceContents(copy, files);
    return copy;
  }
}
