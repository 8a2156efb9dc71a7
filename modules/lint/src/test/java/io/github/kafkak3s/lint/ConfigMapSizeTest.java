package io.github.kafkak3s.lint;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.manifests.LintContext;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the size limit of KK1013 with ConfigMaps that are too large for a case file. */
class ConfigMapSizeTest {
  private static final int LIMIT = 1 << 20;
  private static final List<String> AT_DATA = List.of("a.yaml:4 KK1013 error");
  private static final List<String> AT_BINARY_DATA = List.of("a.yaml:5 KK1013 error");

  @Test
  void countsValuesButNotKeys() {
    assertEquals(List.of(), findings("x".repeat(LIMIT), ""));
    assertEquals(AT_DATA, findings("x".repeat(LIMIT + 1), ""));
  }

  @Test
  void countsTextInUtf8Bytes() {
    for (String fourBytes : List.of("éé", "€x", "😀")) {
      String full = fourBytes.repeat(LIMIT / 4);
      assertEquals(List.of(), findings(full, ""), fourBytes);
      assertEquals(AT_DATA, findings(full + "x", ""), fourBytes);
    }
  }

  @Test
  void countsBinaryDataInDecodedBytes() {
    assertEquals(List.of(), findings("", base64(LIMIT)));
    assertEquals(AT_BINARY_DATA, findings("", base64(LIMIT + 1)));
  }

  @Test
  void ignoresLineBreaksInBinaryData() {
    String wrapped = Base64.getMimeEncoder().encodeToString(new byte[LIMIT]);
    assertEquals(List.of(), findings("", wrapped.replace("\r\n", "\\r\\n")));
  }

  @Test
  void addsDataAndBinaryDataWithAnyPadding() {
    for (int bytes = 1; bytes <= 3; bytes++) {
      String text = "x".repeat(LIMIT - bytes);
      assertEquals(List.of(), findings(text, base64(bytes)));
      assertEquals(AT_DATA, findings(text + "x", base64(bytes)));
    }
  }

  private static String base64(int bytes) {
    return Base64.getEncoder().encodeToString(new byte[bytes]);
  }

  private static List<String> findings(String text, String base64) {
    String manifest = """
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: files}
        data: {a.txt: "%s"}
        binaryData: {a.bin: "%s"}
        """.formatted(text, base64);
    LintInput input = Bundles.parse(Map.of("a.yaml", manifest), LintContext.NONE);
    return Bundles.runRules(Bundles.rulesWithIds("KK1013"), input).stream()
        .map(each -> RuleCase.formatFinding(each.finding()))
        .toList();
  }
}
