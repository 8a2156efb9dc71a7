package io.github.kafkak3s.compiler.spec;

import static io.github.kafkak3s.core.diagnostics.InputRules.INVALID_NAME;

import io.github.kafkak3s.compiler.spec.SpecSection.ParsedEntries;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.yaml.YamlScalar;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** An entry of {@code spec.users}. */
public final class UserSpec extends SpecSection<UserSpec> {
  /**
   * A user name that is safe in Kafka's tools, file names, certificates and the provisioner's state
   * file.
   */
  private static final ValueType<String> NAME_SYNTAX = ValueTypes.name(
      "a user name",
      "up to 63 letters, digits, '.', '_', '-' and '@'",
      "[A-Za-z0-9_][A-Za-z0-9._@-]*",
      63);

  static final ValueType<String> NAME = new NameType();

  private static final ValueType<List<Located<String>>> PATTERNS =
      ValueTypes.listOf(ValueTypes.text(
          "a name or prefix",
          "a name, `*` for all names, or a prefix followed by `*`, such as `orders.*`",
          "[A-Za-z0-9._-]{1,249}\\*?|\\*"));
  private static final ValueType<String> GROUP_ID = ValueTypes.name(
      "a group id", "up to 200 letters, digits, '.', '_' and '-'", "[A-Za-z0-9._-]+", 200);

  static final SectionType<UserSpec> SECTION_TYPE = new SectionType<>("a user", UserSpec::new);

  public static final Field<UserSpec, List<Located<String>>> READS = SECTION_TYPE.optional(
      "reads",
      PATTERNS,
      List.of(),
      "none",
      "The topics that the user may read. `orders.*` matches every topic whose name starts"
          + " with `orders.`.");
  public static final Field<UserSpec, List<Located<String>>> WRITES = SECTION_TYPE.optional(
      "writes", PATTERNS, List.of(), "none", "The topics that the user may write to.");
  public static final Field<UserSpec, List<Located<String>>> GROUPS = SECTION_TYPE.optional(
      "groups",
      PATTERNS,
      "the user's name, if it has `reads` but neither `streams` nor `connect`",
      "The consumer groups that the user may join.");
  public static final Field<UserSpec, List<Located<String>>> TRANSACTIONS = SECTION_TYPE.optional(
      "transactions", PATTERNS, List.of(), "none", "The transactional ids that the user may use.");
  public static final Field<UserSpec, String> STREAMS = SECTION_TYPE.optional(
      "streams",
      GROUP_ID,
      "none",
      "The `application.id` of a Kafka Streams application. Grants access to its consumer"
          + " group, internal topics and transactional ids. List all other topics under `reads`"
          + " and `writes`.");
  public static final Field<UserSpec, String> CONNECT = SECTION_TYPE.optional(
      "connect",
      GROUP_ID,
      "none",
      "The `group.id` of Kafka Connect workers. Grants access to that group, sink connector"
          + " groups, transactional ids, and the topics `<group.id>-configs`, `-offsets` and"
          + " `-status`. List the connectors' topics under `reads` and `writes`.");
  public static final Field<UserSpec, String> MIRROR_FROM = SECTION_TYPE.optional(
      "mirrorFrom",
      ValueTypes.name(
          "a cluster alias", "up to 200 letters, digits, '_' and '-'", "[A-Za-z0-9_-]+", 200),
      "none",
      "The alias of the cluster that MirrorMaker 2 copies from. Grants access to MirrorMaker's"
          + " group and internal topics, and read access to the topics in `writes`. List the"
          + " topics to copy under `writes`, and the consumer groups under `groups`.");
  public static final Field<UserSpec, List<Located<Acl>>> ACLS = SECTION_TYPE.optional(
      "acls",
      ValueTypes.listOf(Acl.SECTION_TYPE),
      List.of(),
      "none",
      "Additional ACLs, such as `{operations: [describe], resource: group, name: \"*\"}`.");
  public static final Field<UserSpec, Map<String, Located<Integer>>> QUOTAS = SECTION_TYPE.optional(
      "quotas",
      QuotaType.BY_NAME,
      Map.of(),
      "none",
      "Kafka client quotas, such as `{producer_byte_rate: 10Mi}`. Rates are per second and broker.");
  public static final Field<UserSpec, Boolean> SUPER_USER = SECTION_TYPE.optional(
      "superUser",
      ValueTypes.bool(),
      false,
      "false",
      "Whether the user is granted all operations on all resources.");
  public static final Field<UserSpec, String> NAMESPACE = SECTION_TYPE.optional(
      "namespace",
      FieldTypes.DNS_LABEL,
      "the cluster's namespace",
      "The namespace of the user's application. `mvn kafka-k3s:secrets` writes a copy of"
          + " the user's Secret for that namespace.");
  public static final Field<UserSpec, State> STATE = SECTION_TYPE.optional(
      "state",
      ValueTypes.choice(State.values()),
      "the user exists",
      "Set to `absent` to revoke the user's password, ACLs and quotas. Removing a user from"
          + " kafka.yaml has the same effect only with `provisioner.undeclaredUsers: revoke`.");

  private UserSpec(ParsedEntries values) {
    super(values);
  }

  /** Returns whether the user may join the group with its own name, without listing it. */
  public boolean hasDefaultGroup() {
    return find(GROUPS).isEmpty()
        && !value(READS).isEmpty()
        && find(STREAMS).isEmpty()
        && find(CONNECT).isEmpty();
  }

  /** The optional {@code state} of a user. Without it, the user is created. */
  public enum State {
    /** The user's credentials, ACLs and quotas are deleted. */
    ABSENT
  }

  /** A Kafka ACL resource type. */
  public enum Resource {
    TOPIC(
        Operation.READ,
        Operation.WRITE,
        Operation.CREATE,
        Operation.DELETE,
        Operation.ALTER,
        Operation.DESCRIBE,
        Operation.DESCRIBE_CONFIGS,
        Operation.ALTER_CONFIGS),
    /** Consumer and share groups. */
    GROUP(
        Operation.READ,
        Operation.DELETE,
        Operation.DESCRIBE,
        Operation.DESCRIBE_CONFIGS,
        Operation.ALTER_CONFIGS),
    TRANSACTIONAL_ID(Operation.WRITE, Operation.DESCRIBE, Operation.TWO_PHASE_COMMIT),
    /** The cluster as a whole. */
    CLUSTER(
        Operation.CREATE,
        Operation.ALTER,
        Operation.DESCRIBE,
        Operation.CLUSTER_ACTION,
        Operation.DESCRIBE_CONFIGS,
        Operation.ALTER_CONFIGS,
        Operation.IDEMPOTENT_WRITE);

    private final Set<Operation> operations;

    Resource(Operation... operations) {
      this.operations = Set.of(operations);
    }

    /**
     * Returns whether this resource type supports the operation, per
     * {@code AclEntry.supportedOperations} in Kafka 4.3.
     */
    public boolean supports(Operation operation) {
      return operation == Operation.ALL || operations.contains(operation);
    }
  }

  /** A Kafka ACL operation. */
  public enum Operation {
    ALL,
    READ,
    WRITE,
    CREATE,
    DELETE,
    ALTER,
    DESCRIBE,
    CLUSTER_ACTION,
    DESCRIBE_CONFIGS,
    ALTER_CONFIGS,
    IDEMPOTENT_WRITE,
    /** Transactions that an external coordinator commits (KIP-939; Kafka 4.1 and later). */
    TWO_PHASE_COMMIT
  }

  /** Whether an ACL allows or denies its operations. */
  public enum PermissionType {
    /** The operations are allowed. */
    ALLOW,
    /** The operations are denied, overriding any allow rule. */
    DENY
  }

  /** An entry of a user's {@code acls}. */
  public static final class Acl extends SpecSection<Acl> {
    private static final SectionType<Acl> SECTION_TYPE = new SectionType<>("an ACL", Acl::new);

    public static final Field<Acl, PermissionType> TYPE = SECTION_TYPE.optional(
        "type",
        ValueTypes.choice(PermissionType.values()),
        PermissionType.ALLOW,
        "allow",
        "Whether the ACL allows or denies the operations. `deny` overrides all allow rules,"
            + " including `superUser`, but a rule on a topic does not limit permissions on the cluster.");
    public static final Field<Acl, List<Located<Operation>>> OPERATIONS = SECTION_TYPE.required(
        "operations",
        ValueTypes.listOf(ValueTypes.choice(Operation.values())),
        "The Kafka ACL operations. `two-phase-commit` requires Kafka 4.1 or later.");
    public static final Field<Acl, Resource> RESOURCE = SECTION_TYPE.required(
        "resource", ValueTypes.choice(Resource.values()), "The type of the resource.");
    public static final Field<Acl, String> RESOURCE_NAME = SECTION_TYPE.optional(
        "name",
        ValueTypes.text(
            "a name or prefix",
            "a name, `*` for all names, or a prefix followed by `*`, such as `orders.*`",
            "[!-~]+"),
        "*",
        "all resources of the type",
        "The name of the resource.");
    public static final Field<Acl, String> HOST = SECTION_TYPE.optional(
        "host",
        ValueTypes.text("an IP address", "[0-9]{1,3}(\\.[0-9]{1,3}){3}|[0-9a-f:]*:[0-9a-f:]*|\\*"),
        "*",
        "every host",
        "The IP address of the client, as the broker sees it.");

    private Acl(ParsedEntries values) {
      super(values);
    }
  }

  /** Adds help for the names that other tools use for the default quota. */
  private record NameType() implements ValueType.Scalar<String> {
    @Override
    public Optional<String> parse(YamlScalar scalar, Findings findings) {
      if (Set.of("*", "<default>").contains(scalar.text())) {
        return ValueTypes.reportInvalid(
            scalar,
            description(),
            "declare each user by name. To set quotas for all users, use spec.defaultQuotas",
            INVALID_NAME,
            findings);
      }
      return NAME_SYNTAX.read(scalar, findings);
    }

    @Override
    public Map<String, Object> schema(boolean partial) {
      return NAME_SYNTAX.schema(partial);
    }

    @Override
    public String description() {
      return NAME_SYNTAX.description();
    }

    @Override
    public String describeForReferencePage(Map<String, String> types) {
      return NAME_SYNTAX.describeForReferencePage(types);
    }
  }
}
