package io.github.kafkak3s.core.diagnostics;

import java.util.List;

/**
 * A rule's metadata from {@link RuleTable}, shared by messages, documentation, suppressions and
 * reports.
 *
 * @param id {@code KK} and four digits; never reused
 * @param slug the rule's short name in lower case with hyphens
 * @param impact the effect of a violation
 * @param severity the default severity of its findings
 * @param summary a one-line description without a final period
 * @param oldSlugs previous slugs, which remain valid in links and suppressions
 */
public record Rule(
    String id,
    String slug,
    Impact impact,
    Severity severity,
    String summary,
    List<String> oldSlugs) {
  /**
   * Returns whether both rules have the same id. A copy made by {@link #withSeverity} therefore
   * equals the original rule.
   */
  @Override
  public boolean equals(Object other) {
    return other instanceof Rule rule && id.equals(rule.id);
  }

  @Override
  public int hashCode() {
    return id.hashCode();
  }

  /** Returns a copy with the given default severity. */
  Rule withSeverity(Severity newSeverity) {
    return new Rule(id, slug, impact, newSeverity, summary, oldSlugs);
  }

  /** Returns whether the name is this rule's id, slug or a previous slug. */
  public boolean isNamed(String name) {
    return id.equals(name) || slug.equals(name) || oldSlugs.contains(name);
  }

  /** Returns the file name of the rule's page, such as {@code KK3501-no-write-slack.md}. */
  public String pageFileName() {
    return id + "-" + slug + ".md";
  }
}
