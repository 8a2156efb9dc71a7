package io.github.kafkak3s.compiler.spec;

import static io.github.kafkak3s.core.diagnostics.InputRules.MISSING_FIELD;

import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlScalar;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** An item of {@code include}: the team files at a path, and the names that they may use. */
public final class IncludeSpec extends SpecSection<IncludeSpec> {
  private static final SectionType<IncludeSpec> SECTION_TYPE =
      new SectionType<>("team files", IncludeSpec::new);

  /** An item as a map of fields, or as a path alone. */
  static final ValueType<IncludeSpec> TYPE = new PathOrSection();

  public static final Field<IncludeSpec, String> PATH = SECTION_TYPE.required(
      "path",
      ValueTypes.text(),
      "A path or glob pattern (`*`, `**`, `?`), relative to kafka.yaml and inside the repository.");

  public static final Field<IncludeSpec, List<Located<String>>> PREFIXES = SECTION_TYPE.optional(
      "prefixes",
      ValueTypes.listOf(
          ValueTypes.text("a prefix such as orders. or orders-", "[A-Za-z0-9._-]{1,249}\\*?")),
      "no limit",
      "Limits the files to topics, users, groups and transactional ids whose names start with one"
          + " of these prefixes.");

  public static final Field<IncludeSpec, Allow> ALLOW =
      SECTION_TYPE.optional("allow", Allow.SECTION_TYPE, "none", "Exceptions to `prefixes`.");

  private IncludeSpec(ParsedEntries values) {
    super(values);
  }

  @Override
  void checkFieldConflicts(Findings findings) {
    if (find(ALLOW).isPresent() && find(PREFIXES).isEmpty()) {
      findings.add(
          MISSING_FIELD,
          get(ALLOW).location(),
          "\"allow\" has no effect, because a file without \"prefixes\" has no limit",
          "add the prefixes of the team, or \"prefixes: []\" to permit only the names under \"allow\"");
    }
  }

  /** The {@code allow} section, with the exceptions to the prefixes. */
  public static final class Allow extends SpecSection<Allow> {
    /** The operations on the cluster that cannot affect other teams. */
    public static final List<String> CLUSTER_OPERATIONS =
        List.of("describe", "describe-configs", "idempotent-write");

    private static final SectionType<Allow> SECTION_TYPE =
        new SectionType<>("exceptions to the prefixes", Allow::new);

    public static final Field<Allow, List<Located<String>>> READS =
        patterns("reads", "Other topics that the team's users may read and describe.");
    public static final Field<Allow, List<Located<String>>> WRITES =
        patterns("writes", "Other topics that the team's users may write to and describe.");
    public static final Field<Allow, List<Located<String>>> TOPICS = patterns(
        "topics", "Other topics that the team may declare, delete and grant any access to.");
    public static final Field<Allow, List<Located<String>>> USERS = patterns(
        "users", "Other users that the team may declare, with the groups of the same names.");
    public static final Field<Allow, List<Located<String>>> GROUPS =
        patterns("groups", "Other groups that the team may declare and grant access to.");
    public static final Field<Allow, List<Located<String>>> TRANSACTIONS =
        patterns("transactions", "Other transactional ids that the team may grant access to.");

    public static final Field<Allow, List<Located<String>>> CLUSTER = SECTION_TYPE.optional(
        "cluster",
        ValueTypes.listOf(ValueTypes.oneOf(CLUSTER_OPERATIONS.toArray(String[]::new))),
        List.of(),
        "none",
        "Operations on the cluster that the team may grant. All others require `superUser`.");

    public static final Field<Allow, Boolean> SUPER_USER = SECTION_TYPE.optional(
        "superUser",
        ValueTypes.bool(),
        false,
        "false",
        "Whether the team may declare super users, and so grant any access.");

    private Allow(ParsedEntries values) {
      super(values);
    }

    private static Field<Allow, List<Located<String>>> patterns(String name, String doc) {
      ValueType<String> pattern =
          ValueTypes.text("a name, or a prefix followed by *", "[!-+\\--~]+");
      return SECTION_TYPE.optional(name, ValueTypes.listOf(pattern), List.of(), "none", doc);
    }
  }

  private record PathOrSection() implements ValueType.Scalar<IncludeSpec> {
    @Override
    public Optional<IncludeSpec> read(YamlNode node, Findings findings) {
      // An empty field normally counts as omitted, which here would remove the limit.
      if (node.at(PREFIXES.name()) instanceof YamlScalar prefixes && prefixes.isNull()) {
        return ValueTypes.reportWrongType(
            prefixes, "a list", "list the prefixes, or remove the field to set no limit", findings);
      }
      return node instanceof YamlScalar path
          ? parse(path, findings)
          : SECTION_TYPE.read(node, findings);
    }

    @Override
    public Optional<IncludeSpec> parse(YamlScalar path, Findings findings) {
      return SECTION_TYPE.read(
          path.emptyMap().withEntry(path.withText(PATH.name()), path), findings);
    }

    @Override
    public Map<String, Object> schema(boolean partial) {
      return Map.of("anyOf", List.of(Map.of("type", "string"), SECTION_TYPE.schema(partial)));
    }

    @Override
    public String description() {
      return "a path or a map of fields";
    }

    @Override
    public Map<String, SectionType<?>> nestedSections() {
      return SECTION_TYPE.nestedSections();
    }
  }
}
