package io.github.kafkak3s.compiler.spec;

import io.github.kafkak3s.core.kubernetes.Quantity;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The {@code backup} section: scheduled backups to a restic repository. */
public final class BackupSpec extends SpecSection<BackupSpec> {
  /** The reaction of a new, empty cluster to the backups of its predecessor. */
  public enum WhenLost {
    WAIT,
    RESTORE
  }

  private static final String DEFAULT_IMAGE = "docker.io/restic/restic:0.18.1";

  static final SectionType<BackupSpec> SECTION_TYPE = new SectionType<>("backups", BackupSpec::new);

  public static final Field<BackupSpec, BackupRepository> REPOSITORY = SECTION_TYPE.required(
      "repository",
      new BackupRepositoryType(),
      "The restic repository, which is created on first use: `s3:`, `b2:`, `azure:`, `gs:`,"
          + " `swift:` or `rest:` as in restic, `nfs:<server>:/<path>`, or `pvc:<claim>/<path>`."
          + " Keep it outside the cluster's failure domain.");
  public static final Field<BackupSpec, String> SECRET = SECTION_TYPE.optional(
      "secret",
      FieldTypes.DNS_NAME,
      "none",
      "The name of a Secret with the environment variables that restic needs to access the"
          + " storage, such as `AWS_ACCESS_KEY_ID` and `AWS_SECRET_ACCESS_KEY`.");
  public static final Field<BackupSpec, Optional<Duration>> EVERY = SECTION_TYPE.optional(
      "every",
      TimeTypes.intervalOrNever("5m", "10m", "15m", "30m", "1h", "2h", "3h", "6h", "12h", "24h"),
      Optional.of(Duration.ofHours(1)),
      "1h",
      "How often the brokers are backed up. Use `never` if the cluster only restores from the"
          + " repository.");
  public static final Field<BackupSpec, Duration> KEEP = SECTION_TYPE.optional(
      "keep",
      TimeTypes.WHOLE_DAYS,
      Duration.ofDays(14),
      "14d",
      "How long backups are kept, counted back from the newest backup.");
  public static final Field<BackupSpec, Duration> VERIFY_WITHIN = SECTION_TYPE.optional(
      "verifyWithin",
      TimeTypes.WHOLE_DAYS,
      "7d",
      "The time in which the nightly verification reads all data in the repository once.");
  public static final Field<BackupSpec, WhenLost> WHEN_LOST = SECTION_TYPE.optional(
      "whenLost",
      ValueTypes.choice(WhenLost.values()),
      WhenLost.WAIT,
      "wait",
      "What a new, empty cluster does if it finds the backups of its predecessor. With `restore`,"
          + " it restores the latest backup by itself, which needs the agent if there are several"
          + " controllers. With `wait`, it creates no topics or users until you set `restore` or"
          + " `backup.startOver`.");
  public static final Field<BackupSpec, Instant> START_OVER = SECTION_TYPE.optional(
      "startOver",
      TimeTypes.TIMESTAMP,
      "none",
      "Lets a new cluster start empty, although there are backups up to this time. Later backups"
          + " still protect the cluster, so the field can stay.");
  public static final Field<BackupSpec, List<Located<String>>> EXCLUDE = SECTION_TYPE.optional(
      "exclude",
      ValueTypes.listOf(ValueTypes.text(
          "a topic name, or a prefix that ends with *", "[a-zA-Z0-9._-]{1,249}\\*?")),
      List.of(),
      "none",
      "Topics that are not backed up. Topics with tiered storage must be listed here.");
  public static final Field<BackupSpec, String> IMAGE = SECTION_TYPE.optional(
      "image",
      ValueTypes.text("an image with a tag or digest", MetricsSpec.IMAGE_PATTERN),
      DEFAULT_IMAGE,
      DEFAULT_IMAGE,
      "The restic image. It must contain `cp`, and a statically linked restic 0.17.1 or later in"
          + " `/usr/bin`.");
  public static final Field<BackupSpec, Resources> RESOURCES = SECTION_TYPE.optional(
      "resources",
      Resources.SECTION_TYPE,
      "see below",
      "CPU and memory of the pods that back up, prune and restore.");

  private BackupSpec(ParsedEntries values) {
    super(values);
  }

  /** Returns the name of the Secret with the repository password. */
  public static String passwordSecretName(String cluster) {
    return cluster + "-backup-password";
  }

  /** Returns the interval between backups; empty if none are scheduled. */
  public Optional<Duration> interval() {
    return value(EVERY);
  }

  public boolean excludes(String topic) {
    return Located.withoutLocations(value(EXCLUDE)).stream()
        .anyMatch(pattern -> pattern.endsWith("*")
            ? topic.startsWith(pattern.substring(0, pattern.length() - 1))
            : topic.equals(pattern));
  }

  /** The {@code backup.resources} section, as in Kubernetes. */
  public static final class Resources extends SpecSection<Resources> {
    private static final ValueType<Map<String, Located<Quantity>>> QUANTITY_MAP_TYPE =
        ValueTypes.mapOf(
            ValueTypes.oneOf("cpu", "memory", "ephemeral-storage"), FieldTypes.QUANTITY);

    private static final SectionType<Resources> SECTION_TYPE =
        new SectionType<>("CPU and memory of the backup pods", Resources::new);

    public static final Field<Resources, Map<String, Located<Quantity>>> REQUESTS =
        SECTION_TYPE.optional(
            "requests",
            QUANTITY_MAP_TYPE,
            Map.of(),
            "cpu 100m; memory 256Mi",
            "The resource requests of the backup pods. Omitted resources keep their defaults.");
    public static final Field<Resources, Map<String, Located<Quantity>>> LIMITS =
        SECTION_TYPE.optional(
            "limits",
            QUANTITY_MAP_TYPE,
            Map.of(),
            "memory 1Gi, and cpu 1 if a pool has a CPU limit",
            "The resource limits of the backup pods. Omitted resources keep their defaults.");

    private Resources(ParsedEntries values) {
      super(values);
    }
  }
}
