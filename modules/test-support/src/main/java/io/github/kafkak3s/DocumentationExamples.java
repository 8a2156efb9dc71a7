package io.github.kafkak3s;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Extracts the example files from a documentation page, as a reader would copy them. */
public final class DocumentationExamples {
  private static final Pattern CODE_BLOCK =
      Pattern.compile("^```[a-z]+\n(.*?)^```$", Pattern.DOTALL | Pattern.MULTILINE);
  private static final Pattern FILE_NAME_COMMENT = Pattern.compile("# (\\S+\\.yaml)\n");
  private static final Pattern JAVA_CLASS =
      Pattern.compile("^public class (\\w+)", Pattern.MULTILINE);

  /**
   * The documentation pages about ecosystem tools. The first page contains the kafka.yaml that all
   * of these pages use.
   */
  private static final List<String> ECOSYSTEM_PAGES =
      List.of("ecosystem-tools", "kafka-streams", "kafka-connect", "schema-registry", "web-ui");

  private DocumentationExamples() {}

  public static Map<String, String> readEcosystemExamples() throws IOException {
    Map<String, String> files = new TreeMap<>();
    for (String page : ECOSYSTEM_PAGES) {
      files.putAll(readExampleFiles(CaseFiles.repositoryRoot().resolve("docs/" + page + ".md")));
    }
    return files;
  }

  /**
   * Returns the example files in a page, keyed by file name. An example is a complete kafka.yaml, a
   * Java class, or a manifest that starts with a file name comment.
   */
  public static Map<String, String> readExampleFiles(Path page) throws IOException {
    String text = Files.readString(page).replace("\r\n", "\n");
    Map<String, String> files = new TreeMap<>();
    Matcher block = CODE_BLOCK.matcher(text);
    while (block.find()) {
      String content = block.group(1);
      Matcher name = FILE_NAME_COMMENT.matcher(content);
      Matcher javaClass = JAVA_CLASS.matcher(content);
      if (content.startsWith("apiVersion: kafka-k3s/")) {
        files.put("kafka.yaml", content);
      } else if (name.lookingAt()) {
        files.put(name.group(1), content);
      } else if (javaClass.find()) {
        files.put(javaClass.group(1) + ".java", content);
      }
    }
    return files;
  }
}
