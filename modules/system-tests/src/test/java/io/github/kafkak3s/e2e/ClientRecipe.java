package io.github.kafkak3s.e2e;

import io.github.kafkak3s.loopback.Runbook;
import java.io.IOException;

/** The settings with which docs/clients.md keeps an application working while a machine fails. */
final class ClientRecipe {
  private static final String PAGE = "docs/clients.md";

  private ClientRecipe() {}

  static String properties() throws IOException {
    return Runbook.inLanguage(PAGE, "properties").findBlock("request.timeout.ms");
  }

  /** Returns a strategic merge patch for a pod with the given container. */
  static String podPatch(String container) throws IOException {
    String podSpec = Runbook.inLanguage(PAGE, "yaml")
        .findBlock("JAVA_TOOL_OPTIONS", "name: shop", "name: " + container);
    return "spec:\n" + podSpec.indent(2);
  }
}
