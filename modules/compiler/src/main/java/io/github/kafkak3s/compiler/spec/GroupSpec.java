package io.github.kafkak3s.compiler.spec;

import java.util.Map;

/** An entry of {@code spec.groups}. */
public final class GroupSpec extends SpecSection<GroupSpec> {
  static final ValueType<String> NAME = ValueTypes.name(
      "a group name", "up to 249 letters, digits, '.', '_', '-' and '@'", "[A-Za-z0-9._@-]+", 249);

  static final SectionType<GroupSpec> SECTION_TYPE = new SectionType<>("a group", GroupSpec::new);

  public static final Field<GroupSpec, Map<String, Option>> CONFIG = SECTION_TYPE.required(
      "config",
      FieldTypes.CONFIG_PROPERTIES,
      "Group config properties, such as `share.auto.offset.reset`, validated against the Kafka"
          + " version. All other overrides of the group are removed.");

  private GroupSpec(ParsedEntries values) {
    super(values);
  }
}
