package io.github.kafkak3s.mojo;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.GoldenFiles;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import org.apache.maven.plugin.descriptor.MojoDescriptor;
import org.apache.maven.plugin.descriptor.Parameter;
import org.apache.maven.plugin.descriptor.PluginDescriptorBuilder;
import org.codehaus.plexus.configuration.PlexusConfiguration;
import org.junit.jupiter.api.Test;

/** Tests that docs/goals.md matches the plugin descriptor. */
class GoalsPageTest {
  private static final String PAGE_HEADER = """
      # Goals

      <!-- Generated from the plugin's descriptor. Do not edit: CONTRIBUTING.md says how to regenerate it. -->

      Set a parameter in the POM's `<configuration>`, or on the command line with its property. `-Dkafka-k3s.skip` skips all goals.
      A goal without a default phase runs when you call it, or in the phase that you bind it to.
      `mvn kafka-k3s:help -Ddetail -Dgoal=generate` prints the same information offline.

      There are guides for [lint](lint.md), for [rehearse](rehearse.md), and for [start, stop, run and go-offline](local-brokers.md).
      """;

  @Test
  void pageIsUpToDate() throws Exception {
    GoldenFiles.assertFileMatches(
        CaseFiles.repositoryRoot().resolve("docs/goals.md"), renderPage(loadGoalDescriptors()));
  }

  private static List<MojoDescriptor> loadGoalDescriptors() throws Exception {
    // Unlike plugin.xml, this descriptor keeps the Javadoc markup.
    try (Reader in = Files.newBufferedReader(Path.of("target", "plugin-enhanced.xml"))) {
      return new PluginDescriptorBuilder()
          .build(in).getMojos().stream()
              .filter(goal -> !goal.getGoal().equals("help"))
              .sorted(Comparator.comparing(MojoDescriptor::getGoal))
              .toList();
    }
  }

  private static String renderPage(List<MojoDescriptor> goals) throws IOException {
    StringBuilder page = new StringBuilder(PAGE_HEADER);
    for (MojoDescriptor goal : goals) {
      page.append("\n## ").append(goal.getGoal()).append("\n\n");
      page.append(htmlToMarkdownLine(goal.getDescription())).append("\n\n");
      if (goal.getPhase() != null) {
        page.append("Default phase: `").append(goal.getPhase()).append("`.\n\n");
      }
      page.append("| POM element | Command line | Default | Description |\n|---|---|---|---|\n");
      goal.getParameters().stream()
          .filter(Parameter::isEditable)
          .filter(parameter -> !parameter.getName().equals("skip"))
          .sorted(
              Comparator.comparing((Parameter parameter) -> parameter.getName().startsWith("skip"))
                  .thenComparing(Parameter::getName))
          .forEach(parameter -> page.append(renderParameterRow(goal, parameter)));
    }
    return page.toString();
  }

  private static String renderParameterRow(MojoDescriptor goal, Parameter parameter) {
    PlexusConfiguration value = goal.getMojoConfiguration().getChild(parameter.getName());
    String property = value.getValue("").replace("${", "").replace("}", "");
    String standard = value.getAttribute("default-value", "");
    return "| `" + parameter.getName() + "` | `-D" + property + "` |"
        + (standard.isEmpty() ? "" : " `" + standard + "`") + " | "
        + htmlToMarkdownLine(parameter.getDescription()) + " |\n";
  }

  /** Converts Javadoc HTML to a single line of Markdown. */
  private static String htmlToMarkdownLine(String html) {
    return html.replaceAll("\\s+", " ")
        .replaceAll("</?code>", "`")
        .replace("&lt;", "<")
        .replace("&gt;", ">")
        .replace("&amp;", "&")
        .replace("|", "\\|")
        .strip();
  }
}
