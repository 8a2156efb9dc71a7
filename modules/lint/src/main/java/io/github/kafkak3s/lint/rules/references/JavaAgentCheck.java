package io.github.kafkak3s.lint.rules.references;

import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.nodes.JvmOptionVariables;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.start.EnvVariable;
import java.util.regex.Pattern;

/**
 * Reports a {@code -javaagent} jar that does not exist, which prevents the JVM from starting. The
 * missing agent is usually the JMX exporter.
 */
record JavaAgentCheck(KafkaNode node, Reporter reporter) {
  private static final Pattern DOCKER_HUB_IMAGE = Pattern.compile("(docker\\.io/)?[a-z]+/[^/]+$");
  private static final String JAVA_AGENT_OPTION = "-javaagent:";

  void check() {
    for (EnvVariable variable : JvmOptionVariables.of(node)) {
      for (String word : variable.value().orElse("").split("\\s+")) {
        String path = word.startsWith(JAVA_AGENT_OPTION)
            ? word.substring(JAVA_AGENT_OPTION.length()).split("=", 2)[0]
            : "";
        if (path.startsWith("/") && isJarMissing(path)) {
          reporter
              .at(
                  variable.valueLocation(),
                  "%s does not exist in the pod %s. Neither the image %s nor a mount provides that file"
                      .formatted(path, node.podName(), node.container().image().text()))
              .consequence(
                  "the JVM exits with \"Error opening zip file or JAR manifest missing\", and the pod is in CrashLoopBackOff")
              .help("copy the agent to a volume in an init container, or use an image that contains"
                  + " it");
          return;
        }
      }
    }
  }

  /**
   * Returns whether a jar is known to be missing. Returns false for images from registries other
   * than Docker Hub, because they may add any file to a public image.
   */
  private boolean isJarMissing(String path) {
    return !node.image().mayContainJar(path)
        && DOCKER_HUB_IMAGE.matcher(node.container().image().text()).lookingAt()
        && !MissingPath.mayExistAtRuntime(node, path);
  }
}
