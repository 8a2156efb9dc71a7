package io.github.kafkak3s.compiler.plan;

import io.github.kafkak3s.compiler.cluster.Backup;
import io.github.kafkak3s.compiler.plan.Change.Action;
import io.github.kafkak3s.compiler.plan.Change.Section;
import io.github.kafkak3s.compiler.plan.Change.Subject;
import io.github.kafkak3s.compiler.transition.IndexedBundle;
import io.github.kafkak3s.core.diagnostics.Digits;
import io.github.kafkak3s.core.kafka.PropertiesText;
import io.github.kafkak3s.core.yaml.YamlScalar;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.objects.K8sObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** Lists the changes of scheduled backups and of a requested restore. */
record BackupChanges(IndexedBundle before, IndexedBundle after) {
  static final String SETTINGS_KEY = "backup.properties";

  private static final String INTERVAL_ANNOTATION = "kafka-k3s/backup-interval";

  List<Change> list() {
    List<Change> changes = new ArrayList<>();
    for (Subject subject : List.of(Subject.BACKUPS, Subject.RESTORE)) {
      Map<String, String> was = settingsOf(subject, before);
      Map<String, String> now = settingsOf(subject, after);
      if (hasSameRepository(settingsFile(subject, before), settingsFile(subject, after))) {
        was.remove("repository");
        now.remove("repository");
      }
      if (!was.equals(now)) {
        Action action = Action.of(!was.isEmpty(), !now.isEmpty());
        List<Detail> details = new ArrayList<>(describe(subject, action, Detail.between(was, now)));
        List<Detail> deletions =
            subject == Subject.BACKUPS ? deletionsOfBackups(action) : deletionsOfRestore(action);
        details.addAll(deletions);
        changes.add(Change.unnamed(
            deletions.isEmpty() ? Section.BACKUPS : Section.DELETES_RECORDS,
            action,
            subject,
            details));
      }
    }
    return changes;
  }

  private List<Detail> deletionsOfBackups(Action action) {
    List<Detail> deletions = new ArrayList<>();
    if (action == Action.CHANGE && keptHours(after) < keptHours(before)) {
      deletions.add(Detail.of("prune", "deletes the older backups"));
    }
    String startOver = settingsFile(Subject.BACKUPS, after).get("startOver");
    if (startOver != null
        && !startOver.equals(settingsFile(Subject.BACKUPS, before).get("startOver"))) {
      deletions.add(Detail.of("prune", "abandons the backups up to that time, so they expire"));
    }
    return deletions;
  }

  private List<Detail> deletionsOfRestore(Action action) {

    if (action == Action.DELETE) {
      return List.of(
          Detail.of("retention", "suspended retention resumes, and deletes expired records"),
          Detail.of("prune", "pruning resumes"));
    }
    Map<String, String> settings = settingsFile(Subject.RESTORE, after);
    boolean allowsExpiry = settings.containsKey("restore/allow/expiredRecords")
        || Boolean.parseBoolean(settings.get("restore/allowPartial"));
    return allowsExpiry
        ? List.of(Detail.of("retention", "retention is not suspended, and deletes expired records"))
        : List.of();
  }

  /** The settings of earlier releases do not name the share, so only its mount path is compared. */
  private static boolean hasSameRepository(Map<String, String> was, Map<String, String> now) {
    String key = was.containsKey("share") && now.containsKey("share") ? "share" : "repository";
    return Objects.equals(was.get(key), now.get(key));
  }

  private static List<Detail> describe(Subject subject, Action action, List<Detail> details) {
    if (subject == Subject.RESTORE && action == Action.DELETE) {
      return List.of();
    }
    return switch (action) {
      case ADD -> details.stream().map(Detail::asInitialValue).toList();
      case CHANGE -> details;
      case DELETE ->
        List.of(
            Detail.of("state", "turned off; the repository is kept unless its volume is deleted"));
    };
  }

  /** Returns the settings under the names of their fields in kafka.yaml. */
  private static Map<String, String> settingsOf(Subject subject, IndexedBundle bundle) {
    Map<String, String> settings = new HashMap<>();
    for (K8sObject object : bundle.objects().values()) {
      String interval = object.annotations().get(INTERVAL_ANNOTATION);
      if (interval != null && subject == Subject.BACKUPS) {
        // The annotation is an ISO 8601 duration, such as PT6H.
        settings.put("every", interval.replace("PT", "").toLowerCase(Locale.ROOT));
      }
    }
    Map<String, String> file = new TreeMap<>(settingsFile(subject, bundle));
    if (subject == Subject.RESTORE) {
      for (K8sObject object : bundle.objects().values()) {
        if (object.labels().containsKey(KafkaCluster.CLUSTER_NAME_LABEL)
            && object.node().at("data", Backup.SETTINGS_PART_KEY) instanceof YamlScalar part) {
          file.putAll(PropertiesText.parse(part.text()).toMap());
        }
      }
    }
    file.forEach((key, value) -> addSetting(key, value, settings));
    return settings;
  }

  /** Returns the settings file that backup.jar reads, which is empty if the bundle has none. */
  private static Map<String, String> settingsFile(Subject subject, IndexedBundle bundle) {
    for (K8sObject object : bundle.objects().values()) {
      if (object.labels().containsKey(KafkaCluster.CLUSTER_NAME_LABEL)
          && object.node().at("data", SETTINGS_KEY) instanceof YamlScalar text) {
        Map<String, String> file =
            new TreeMap<>(PropertiesText.parse(text.text()).toMap());
        if (file.containsKey("restore/id") == (subject == Subject.RESTORE)) {
          return file;
        }
      }
    }
    return Map.of();
  }

  private static int keptHours(IndexedBundle bundle) {
    return Digits.parseOrMinusOne(
        settingsFile(Subject.BACKUPS, bundle).getOrDefault("keepHours", ""), 9);
  }

  private static void addSetting(String key, String value, Map<String, String> settings) {
    String name = key.substring(key.lastIndexOf('/') + 1);
    switch (key) {
      case "repository", "cluster", "startOver", "whenLost", "restore/before" ->
        settings.put(name, value);
      // This key sorts after "repository", which for a share is only the mount path.
      case "share" -> settings.put("repository", value);
      case "keepHours" -> settings.put("keep", formatHours(value));
      case "verifyDays" -> settings.put("verifyWithin", value + "d");
      case "restore/allowPartial" -> settings.putIfAbsent(name, value);
      default -> addListItem(key, name, value, settings);
    }
  }

  /** Adds an item of a list. Ignores the other keys, which repeat the brokers and the topics. */
  private static void addListItem(
      String key, String name, String value, Map<String, String> settings) {
    if (key.startsWith("exclude/")) {
      append("exclude", name, settings);
    } else if (key.startsWith("restore/topic/")) {
      append("topics", name.equals(value) ? name : name + " as " + value, settings);
    } else if (key.startsWith("restore/allow/")) {
      append("allowPartial", name, settings);
    }
  }

  private static void append(String field, String item, Map<String, String> settings) {
    settings.merge(field, item, (items, next) -> items + ", " + next);
  }

  private static String formatHours(String text) {
    int hours = Digits.parseOrMinusOne(text, 9);
    return hours % 24 == 0 ? hours / 24 + "d" : text + "h";
  }
}
