package io.github.kafkak3s;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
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

  /** The guides to ecosystem tools. Each starts with its part of kafka.yaml. */
  private static final List<String> ECOSYSTEM_PAGES =
      List.of("kafka-streams", "kafka-connect", "schema-registry", "web-ui");

  private DocumentationExamples() {}

  /** Returns the files of all guides, with one kafka.yaml that has all their topics and users. */
  public static Map<String, String> readEcosystemExamples() throws IOException {
    Map<String, String> files = new TreeMap<>();
    Set<String> topics = new LinkedHashSet<>();
    Set<String> users = new LinkedHashSet<>();
    for (String name : ECOSYSTEM_PAGES) {
      Path page = CaseFiles.repositoryRoot().resolve("docs/" + name + ".md");
      files.putAll(readExampleFiles(page));
      topics.add(firstEntriesOf("topics", page));
      users.add(firstEntriesOf("users", page));
    }
    files.put("kafka.yaml", """
        apiVersion: kafka-k3s/v1
        kind: KafkaCluster
        metadata: {name: kafka, namespace: kafka}
        spec:
          version: 4.3.1
          validatingAdmissionPolicy: true
          nodePools:
            kafka: {replicas: 3, storage: {size: 10Gi}}
          tls: {secret: kafka-tls}
          authentication: scram-sha-512
          topics:%s
          users:%s
          extraManifests: [apps/*.yaml]
        """.formatted(String.join("", topics), String.join("", users)));
    return files;
  }

  /** Returns the lines under a field of {@code spec}, each with its preceding line break. */
  private static String firstEntriesOf(String field, Path page) throws IOException {
    Matcher entries = Pattern.compile("\n  " + field + ":((\n    .*)+)")
        .matcher(Files.readString(page).replace("\r\n", "\n"));
    return entries.find() ? entries.group(1) : "";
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
