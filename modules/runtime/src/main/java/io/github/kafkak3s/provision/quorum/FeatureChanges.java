package io.github.kafkak3s.provision.quorum;

import io.github.kafkak3s.provision.changes.ChangeSet;
import io.github.kafkak3s.provision.changes.Subject;
import io.github.kafkak3s.provision.changes.Write;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.FeatureUpdate.UpgradeType;
import org.apache.kafka.clients.admin.FinalizedVersionRange;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;

/** Raises feature levels such as {@code metadata.version}. It never lowers a level. */
public final class FeatureChanges {
  private final Admin admin;
  private final ChangeSet changes;

  public FeatureChanges(Admin admin, ChangeSet changes) {
    this.admin = admin;
    this.changes = changes;
  }

  public void compare(Map<String, String> levels) throws ExecutionException, InterruptedException {
    if (levels.isEmpty()) {
      return;
    }
    Map<String, FinalizedVersionRange> features =
        admin.describeFeatures().featureMetadata().get().finalizedFeatures();
    Map<String, FeatureUpdate> updates = new HashMap<>();
    List<String> differences = new ArrayList<>();
    levels.forEach((name, text) -> {
      short level = Short.parseShort(text);
      int actual = features.containsKey(name) ? features.get(name).maxVersionLevel() : 0;
      if (actual < level) {
        updates.put(name, new FeatureUpdate(level, UpgradeType.UPGRADE));
        differences.add(name + "=" + level + " (was " + actual + ")");
      }
    });
    if (!updates.isEmpty()) {
      changes.add(
          Subject.FEATURES,
          ChangeSet.Stage.FEATURES,
          "features: " + String.join(", ", differences),
          Write.separate(
              () -> admin.updateFeatures(updates, new UpdateFeaturesOptions()).all()));
    }
  }
}
