package io.github.kafkak3s.mojo;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/**
 * Warns if the Maven build cache extension can skip a goal. The cache hashes neither Git's state
 * nor, in most modules, kafka.yaml, so a skipped goal hides a breaking change.
 */
record BuildCacheCheck(MavenModule module) {
  private static final String EXTENSION = "maven-build-cache-extension";

  void warnIfGoalCanBeSkipped() {
    File root = module.session().getRequest().getMultiModuleProjectDirectory();
    if (module.isCommandLineInvocation()
        || root == null
        || property("enabled").equals(Optional.of("false"))) {
      return;
    }
    Path settings = root.toPath().resolve(".mvn");
    Path config = property("configPath")
        .map(Path::of)
        .orElse(settings.resolve("maven-build-cache-config.xml"));
    if (isInstalled(settings) && !runsAlways(config)) {
      module
          .log()
          .warn(
              "The Maven build cache can skip %s although kafka.yaml has changed. List this plugin under runAlways in %s. For the configuration, run: %s"
                  .formatted(
                      module.goalName(),
                      module.paths().displayPath(config),
                      module.goalCommand("explain", Map.of("page", "repository-tools"))));
    }
  }

  private boolean isInstalled(Path settings) {
    return module.project().getBuildExtensions().stream()
            .anyMatch(each -> EXTENSION.equals(each.getArtifactId()))
        || read(settings.resolve("extensions.xml"))
            .filter(list -> hasText(list, "artifactId", EXTENSION))
            .isPresent();
  }

  private boolean runsAlways(Path file) {
    return read(file).filter(config -> isDisabled(config) || listsGoal(config)).isPresent();
  }

  private static boolean isDisabled(Element config) {
    return descendants(config, "enabled")
        .anyMatch(flag -> flag.getParentNode().getNodeName().equals("configuration")
            && flag.getTextContent().strip().equals("false"));
  }

  private boolean listsGoal(Element config) {
    return descendants(config, "runAlways")
        .flatMap(section -> descendants(section, "*"))
        .filter(entry -> entry.getAttribute("artifactId").equals(module.plugin().getArtifactId()))
        .anyMatch(entry -> entry.getTagName().equals("plugin")
            || hasText(entry, "goal", module.goalName())
            || hasText(entry, "execId", module.execution().getExecutionId()));
  }

  private Optional<String> property(String name) {
    String key = "maven.build.cache." + name;
    return Optional.ofNullable(module.session().getUserProperties().getProperty(key))
        .or(() -> Optional.ofNullable(module.session().getSystemProperties().getProperty(key)));
  }

  private static boolean hasText(Element parent, String tag, String text) {
    return descendants(parent, tag)
        .anyMatch(each -> each.getTextContent().strip().equals(text));
  }

  private static Stream<Element> descendants(Element parent, String tag) {
    NodeList elements = parent.getElementsByTagName(tag);
    return IntStream.range(0, elements.getLength()).mapToObj(i -> (Element) elements.item(i));
  }

  /** Returns empty for a missing file, and for an invalid file, which Maven itself reports. */
  private static Optional<Element> read(Path file) {
    try (InputStream in = Files.newInputStream(file)) {
      DocumentBuilderFactory parsers = DocumentBuilderFactory.newDefaultInstance();
      parsers.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
      return Optional.of(parsers.newDocumentBuilder().parse(in).getDocumentElement());
    } catch (IOException | ParserConfigurationException | SAXException e) {
      return Optional.empty();
    }
  }
}
