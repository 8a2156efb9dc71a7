package io.github.kafkak3s.manifests.files;

import io.github.kafkak3s.core.diagnostics.Rule;
import io.github.kafkak3s.core.diagnostics.RuleTable;

/**
 * The lint rules whose findings are reported while manifests are parsed, before the model is built.
 */
public final class ManifestRules {
  public static final Rule DUPLICATE_OBJECT = RuleTable.rule("KK1005");
  public static final Rule NOT_A_MANIFEST = RuleTable.rule("KK1008");
  public static final Rule NOT_ANALYZED = RuleTable.rule("KK1015");

  private ManifestRules() {}
}
