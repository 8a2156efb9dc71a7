package io.github.kafkak3s.compiler.transition;

import static io.github.kafkak3s.core.diagnostics.TransitionRules.BACKUP_NAME_CHANGED;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.kafka.PropertiesText;
import io.github.kafkak3s.core.yaml.YamlScalar;
import io.github.kafkak3s.manifests.objects.K8sObject;
import java.util.Map;
import java.util.Optional;

/** Warns if backups are stored under a new name, as after adding or renaming an environment. */
record BackupTransitions(IndexedBundle before, IndexedBundle after, BreakingChanges breaking) {
  private enum Settings {
    BACKUP,
    RESTORE
  }

  /** The cluster tag in the settings of the backups or of a restore. */
  private record Tag(String name, SourceLocation location) {}

  void checkChanges() {
    findTag(before, Settings.BACKUP)
        .ifPresent(was -> findTag(after, Settings.BACKUP)
            .filter(now -> !now.name().equals(was.name()))
            .ifPresent(now -> reportRename(was, now)));
  }

  private void reportRename(Tag was, Tag now) {
    breaking.reportChange(
        BACKUP_NAME_CHANGED,
        was.location(),
        "new backups are stored as \"%s\" instead of \"%s\". The existing backups keep the old name, so they are no longer restored automatically or pruned"
            .formatted(now.name(), was.name()),
        "make a backup right after you deploy this change. To restore an older backup, set \"from: %s\" in spec.restore"
            .formatted(was.name()));
    Optional<Tag> source =
        findTag(before, Settings.RESTORE).filter(tag -> tag.name().equals(was.name()));
    if (source.isPresent()
        && findTag(after, Settings.RESTORE)
            .filter(tag -> tag.name().equals(now.name()))
            .isPresent()) {
      breaking.reportChange(
          BACKUP_NAME_CHANGED,
          source.get().location(),
          "the restore in kafka.yaml would run again and fail, because it now looks for backups of \"%s\""
              .formatted(now.name()),
          "set \"from: %s\" in spec.restore".formatted(was.name()));
    }
  }

  private static Optional<Tag> findTag(IndexedBundle bundle, Settings wanted) {
    for (K8sObject object : bundle.objects().values()) {
      if (object.node().at("data", "backup.properties") instanceof YamlScalar file) {
        Map<String, String> settings = PropertiesText.parse(file.text()).toMap();
        Settings kind = settings.containsKey("restore/id") ? Settings.RESTORE : Settings.BACKUP;
        if (kind == wanted && settings.containsKey("cluster")) {
          return Optional.of(new Tag(settings.get("cluster"), file.location()));
        }
      }
    }
    return Optional.empty();
  }
}
