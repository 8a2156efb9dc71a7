package io.github.kafkak3s;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.github.kafkak3s.lint.RulePages;
import io.github.kafkak3s.operations.runbook.AgentVariant;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that every link in a Markdown file, and every documentation page named in the plugin's
 * messages, points to something that exists.
 */
class DocumentationLinksTest {
  private static final Path ROOT = CaseFiles.repositoryRoot();
  private static final Pattern CODE_BLOCK = Pattern.compile("(?ms)^ *```.*?^ *```$");
  private static final Pattern INLINE_CODE = Pattern.compile("`[^`\n]*`");
  private static final Pattern RELATIVE_LINK =
      Pattern.compile("]\\((?![a-z]+:)([^)#\\s]*)(?:#([^)\\s]*))?\\)");
  private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)$");
  private static final Pattern HTML_ANCHOR = Pattern.compile("<a id=\"([^\"]+)\">");

  /** Matches a page's path, and the anchor or quoted heading that a message may add. */
  private static final Pattern PAGE_PATH = Pattern.compile(
      "(?<![\\w/])(docs/[\\w./-]+\\.(?:md|json))(?:#([\\w-]+)|,\\s+\\\\?\"([^\"\\\\%]+))?");

  private static final Pattern STRING_CONCATENATION = Pattern.compile("\"\\s*\\+\\s*\"");

  private static final Pattern PAGE_OPTION = Pattern.compile("-Dpage=([a-z][a-z0-9/-]*)");

  @Test
  void markdownLinksHaveTargets() throws IOException {
    List<Path> pages = markdownFiles();
    assertFalse(pages.isEmpty());
    List<String> broken = new ArrayList<>();
    for (Path page : pages) {
      brokenLinks(page).forEach(link -> broken.add(ROOT.relativize(page) + ": " + link));
    }
    assertEquals(List.of(), broken);
  }

  @Test
  void pagesNamedInSourcesAndDocsExist() throws IOException {
    List<Path> files = new ArrayList<>(markdownFiles());
    files.addAll(CaseFiles.mainSources());
    // The expected output of status also has the headings that messages compute.
    filesUnder(ROOT).stream().filter(file -> file.endsWith("messages.txt")).forEach(files::add);
    List<String> missing = new ArrayList<>();
    for (Path file : files) {
      missingPages(readLeniently(file))
          .forEach(page -> missing.add(ROOT.relativize(file) + ": " + page));
    }
    assertEquals(List.of(), missing);
  }

  @Test
  void detectsMissingFileAndMissingAnchor(@TempDir Path directory) throws IOException {
    Path page = Files.writeString(directory.resolve("page.md"), """
        # Use `--force`, or not?

        [ok](#use---force-or-not) [ok](page.md) [ok](https://example.org/#x) `[code](none.md)`
        [file](other.md) [anchor](page.md#comment)

        ```sh
        # comment
        ```
        """);
    assertEquals(List.of("other.md", "page.md#comment"), brokenLinks(page));
  }

  @Test
  void detectsMissingPageAndMissingSection() throws IOException {
    assertEquals(
        List.of("docs/none.md", "docs/lint.md, \"No such section", "-Dpage=none"),
        missingPages("docs/lint.md docs/none.md docs/lint.md, \"No such section\" -Dpage=none"));
    assertEquals(
        List.of("docs/clocks.md#back", "docs/clocks.md, \\\"Backups of old"),
        missingPages(
            "docs/clocks.md#backups docs/clocks.md#back docs/clocks.md, \\\"Backups\" + \" of old"));
  }

  @Test
  void detectsHeadingThatTheAgentVariantLacks() throws IOException {
    String citation = "docs/replace-a-disk.md#if-the-pod-waits-for-other-brokers";
    assertEquals(List.of(citation), missingPages(citation));
  }

  private static List<String> brokenLinks(Path page) throws IOException {
    List<String> broken = new ArrayList<>();
    Matcher link = RELATIVE_LINK.matcher(
        INLINE_CODE.matcher(withoutCodeBlocks(readLeniently(page))).replaceAll(""));
    while (link.find()) {
      Path target = link.group(1).isEmpty() ? page : page.resolveSibling(link.group(1));
      String anchor = link.group(2);
      if (!Files.exists(target)
          || (anchor != null && !anchors(readLeniently(target)).contains(anchor))) {
        broken.add(link.group(1) + (anchor == null ? "" : "#" + anchor));
      }
    }
    return broken;
  }

  private static List<String> missingPages(String text) throws IOException {
    List<String> missing = new ArrayList<>();
    Matcher path = PAGE_PATH.matcher(STRING_CONCATENATION.matcher(text).replaceAll(""));
    while (path.find()) {
      Path page = ROOT.resolve(path.group(1));
      String section = path.group(2) != null ? path.group(2) : path.group(3);
      if (!Files.exists(page) || (section != null && !hasSection(page, section))) {
        missing.add(path.group());
      }
    }
    Matcher option = PAGE_OPTION.matcher(text);
    while (option.find()) {
      if (!Files.exists(ROOT.resolve("docs/" + option.group(1) + ".md"))) {
        missing.add(option.group());
      }
    }
    return missing;
  }

  /** Returns whether a page has a heading in each mode in which {@code explain} prints it. */
  private static boolean hasSection(Path page, String heading) throws IOException {
    String name = ROOT.resolve("docs").relativize(page).toString().replace(".md", "");
    return Stream.concat(
            Stream.of(readLeniently(page)), AgentVariant.read(name, RulePages::readPage).stream())
        .allMatch(text -> anchors(text).contains(toAnchor(heading)));
  }

  /** Returns the anchors that GitHub generates for a page, and the page's explicit anchors. */
  private static Set<String> anchors(String page) {
    String text = withoutCodeBlocks(page);
    Set<String> anchors = new HashSet<>();
    Matcher heading = HEADING.matcher(text);
    while (heading.find()) {
      String base = toAnchor(heading.group(1));
      String anchor = base;
      for (int duplicate = 1; !anchors.add(anchor); duplicate++) {
        anchor = base + "-" + duplicate;
      }
    }
    HTML_ANCHOR.matcher(text).results().forEach(anchor -> anchors.add(anchor.group(1)));
    return anchors;
  }

  private static String toAnchor(String heading) {
    return heading.toLowerCase(Locale.ROOT).replaceAll("[^\\w\\s-]", "").replaceAll("\\s", "-");
  }

  private static String withoutCodeBlocks(String page) {
    return CODE_BLOCK.matcher(page).replaceAll("");
  }

  /** Reads a file leniently, because some resources are binary. */
  private static String readLeniently(Path file) throws IOException {
    return new String(Files.readAllBytes(file), StandardCharsets.UTF_8).replace("\r\n", "\n");
  }

  private static List<Path> markdownFiles() throws IOException {
    return filesUnder(ROOT).stream()
        .filter(file -> file.toString().endsWith(".md"))
        .toList();
  }

  private static List<Path> filesUnder(Path root) throws IOException {
    List<Path> files = new ArrayList<>();
    Files.walkFileTree(root, new SimpleFileVisitor<>() {
      @Override
      public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
        return directory.endsWith("target") || directory.endsWith(".git")
            ? FileVisitResult.SKIP_SUBTREE
            : FileVisitResult.CONTINUE;
      }

      @Override
      public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
        files.add(file);
        return FileVisitResult.CONTINUE;
      }
    });
    return files;
  }
}
