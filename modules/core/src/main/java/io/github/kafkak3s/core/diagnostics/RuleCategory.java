package io.github.kafkak3s.core.diagnostics;

/** The rule categories. The leading digits of a rule id identify its category. */
public enum RuleCategory {
  INPUT("0", "kafka.yaml"),
  REFERENCES("1", "References and what the API server accepts"),
  QUORUM("2", "Identity and quorum"),
  OPTIONS("3", "Kafka options"),
  REPLICATION("35", "Replication, in-sync replicas, guarantees"),
  TOPICS("31", "Topics, users, access control"),
  IMAGE("4", "Image contract"),
  NETWORK("5", "Network"),
  STORAGE("6", "Storage"),
  AVAILABILITY("7", "Availability, lifecycle, resources"),
  SECURITY("8", "Security"),
  GITOPS("9", "GitOps"),
  TRANSITIONS("95", "Transitions");

  private static final int ID_PREFIX_LENGTH = "KK".length();

  private final String digits;
  private final String title;

  RuleCategory(String digits, String title) {
    this.digits = digits;
    this.title = title;
  }

  /** Returns the area with the longest digit prefix that matches the rule id. */
  public static RuleCategory forRuleId(String id) {
    RuleCategory found = INPUT;
    for (RuleCategory area : values()) {
      if (id.startsWith(area.digits, ID_PREFIX_LENGTH)
          && area.digits.length() >= found.digits.length()) {
        found = area;
      }
    }
    return found;
  }

  /** Returns the area's heading in the rule index. */
  public String title() {
    return title;
  }
}
