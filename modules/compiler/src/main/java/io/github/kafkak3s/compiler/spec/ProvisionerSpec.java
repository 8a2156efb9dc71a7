package io.github.kafkak3s.compiler.spec;

import io.github.kafkak3s.compiler.spec.SpecSection.ParsedEntries;
import java.util.List;

/** The {@code provisioner} section, which controls how strictly the cluster follows kafka.yaml. */
public final class ProvisionerSpec extends SpecSection<ProvisionerSpec> {
  /** The treatment of users that exist in Kafka but not in kafka.yaml. */
  public enum UndeclaredUsers {
    REPORT,
    REVOKE
  }

  static final SectionType<ProvisionerSpec> SECTION_TYPE =
      new SectionType<>("the provisioner", ProvisionerSpec::new);

  public static final Field<ProvisionerSpec, UndeclaredUsers> UNDECLARED_USERS =
      SECTION_TYPE.optional(
          "undeclaredUsers",
          ValueTypes.choice(UndeclaredUsers.values()),
          UndeclaredUsers.REPORT,
          "report",
          "With `revoke`, `users` is the complete list: all other users lose their passwords, ACLs and"
              + " quotas. With `report`, they keep their access, and `status` lists them. Has no effect"
              + " without `authentication`.");
  public static final Field<ProvisionerSpec, List<Located<String>>> EXEMPT_USERS =
      SECTION_TYPE.optional(
          "exemptUsers",
          ValueTypes.listOf(ValueTypes.text(
              "a user name or prefix",
              "a principal without `User:`, such as `legacy` or `CN=legacy`, or a prefix followed by `*`",
              "(?!User:)[^*]{1,500}\\*?|\\*")),
          List.of(),
          "none",
          "Undeclared users that are neither revoked nor reported, because another tool manages them."
              + " `*` alone means only the principal `User:*`.");
  public static final Field<ProvisionerSpec, Boolean> PAUSED = SECTION_TYPE.optional(
      "paused",
      ValueTypes.bool(),
      false,
      "false",
      "Set to `true` during an incident to keep manual changes. The provisioner then only reports"
          + " differences in topics and users, but still revokes users with `state: absent`.");

  private ProvisionerSpec(ParsedEntries values) {
    super(values);
  }

  /** Returns whether kafka.yaml is the complete list of users. */
  public boolean revokesUndeclaredUsers() {
    return value(UNDECLARED_USERS) == UndeclaredUsers.REVOKE;
  }
}
