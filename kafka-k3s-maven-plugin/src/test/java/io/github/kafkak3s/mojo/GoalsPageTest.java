package io.github.kafkak3s.mojo;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.GoldenFiles;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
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
  private static final String TABLE_HEADER =
      "\n| POM element | Command line | Default | Description |\n|---|---|---|---|\n";

  /** A parameter's table row. The parameter is shared if several goals have an equal row. */
  private record Row(String name, String markdown) {
    static final Comparator<Row> ORDER =
        Comparator.comparing((Row row) -> row.name().startsWith("skip")).thenComparing(Row::name);
  }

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

  private static String renderPage(List<MojoDescriptor> goals) {
    List<Row> allRows = goals.stream().flatMap(goal -> rowsOf(goal).stream()).toList();
    List<Row> sharedRows = allRows.stream()
        .filter(row -> Collections.frequency(allRows, row) > 1)
        .distinct()
        .sorted(Row.ORDER)
        .toList();
    assertEquals(
        sharedRows.size(),
        sharedRows.stream().map(Row::name).distinct().count(),
        "Goals refer to shared parameters by name, so each name needs one description");

    StringBuilder page = new StringBuilder(PAGE_HEADER);
    goals.forEach(goal -> page.append(renderGoal(goal, sharedRows)));
    return page + "\n## Shared parameters\n" + renderTable(sharedRows);
  }

  private static String renderGoal(MojoDescriptor goal, List<Row> sharedRows) {
    StringBuilder section = new StringBuilder("\n## " + goal.getGoal() + "\n\n");
    section.append(htmlToMarkdownLine(goal.getDescription())).append("\n");
    if (goal.getPhase() != null) {
      section.append("\nDefault phase: `").append(goal.getPhase()).append("`.\n");
    }
    Map<Boolean, List<Row>> rowsByShared =
        rowsOf(goal).stream().collect(Collectors.partitioningBy(sharedRows::contains));
    if (!rowsByShared.get(true).isEmpty()) {
      section.append(rowsByShared.get(true).stream()
          .map(row -> "`" + row.name() + "`")
          .collect(Collectors.joining(", ", "\n[Shared parameters](#shared-parameters): ", ".\n")));
    }
    List<Row> ownRows = new ArrayList<>(rowsByShared.get(false));
    for (Parameter parameter : goal.getParameters()) {
      boolean onlySkips = htmlToMarkdownLine(parameter.getDescription()).equals("Skips this goal.");
      if (onlySkips && ownRows.removeIf(row -> row.name().equals(parameter.getName()))) {
        section.append("\nSkip: `%s` or `-D%s`.\n"
            .formatted(parameter.getName(), propertyOf(goal, parameter)));
      }
    }
    return section + renderTable(ownRows);
  }

  private static String renderTable(List<Row> rows) {
    return rows.isEmpty()
        ? ""
        : rows.stream().map(Row::markdown).collect(Collectors.joining("", TABLE_HEADER, ""));
  }

  private static List<Row> rowsOf(MojoDescriptor goal) {
    return goal.getParameters().stream()
        .filter(Parameter::isEditable)
        .filter(parameter -> !parameter.getName().equals("skip"))
        .map(parameter -> new Row(parameter.getName(), renderParameterRow(goal, parameter)))
        .sorted(Row.ORDER)
        .toList();
  }

  private static String renderParameterRow(MojoDescriptor goal, Parameter parameter) {
    PlexusConfiguration value = goal.getMojoConfiguration().getChild(parameter.getName());
    String property = propertyOf(goal, parameter);
    String standard = value.getAttribute("default-value", "");
    return "| `" + parameter.getName() + "` | `-D" + property + "` |"
        + (standard.isEmpty() ? "" : " `" + standard + "`") + " | "
        + htmlToMarkdownLine(parameter.getDescription()) + " |\n";
  }

  private static String propertyOf(MojoDescriptor goal, Parameter parameter) {
    return goal.getMojoConfiguration()
        .getChild(parameter.getName())
        .getValue("")
        .replace("${", "")
        .replace("}", "");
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
