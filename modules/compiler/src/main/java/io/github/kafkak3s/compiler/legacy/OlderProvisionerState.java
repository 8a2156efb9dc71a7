package io.github.kafkak3s.compiler.legacy;

import io.github.kafkak3s.compiler.render.StateParts;
import io.github.kafkak3s.compiler.version.Feature;
import io.github.kafkak3s.compiler.version.OutputVersions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Rewrites the desired state for an older provisioner. */
record OlderProvisionerState(OutputVersions versions) {
  /** The text that a feature added to the state, ordered from newest to oldest. */
  private static final List<Map.Entry<Feature, String>> ADDITIONS = List.of(
      Map.entry(Feature.MATCHED_REPLICAS, "^factor .*\n"),
      Map.entry(Feature.PERMANENT_RECEIPTS, "(?<= absent| absent guarded) id=\\S+"),
      Map.entry(Feature.GUARDED_DELETIONS, "(?<= absent) guarded"),
      Map.entry(Feature.RETENTION_REQUESTS, "^(inherited|replaces) .*\n"),
      Map.entry(Feature.CONTINUOUS_PROVISIONER, "^restoring .*\n|^login .*\n(?!user )"),
      Map.entry(Feature.BACKUP_VERIFICATION, "^history guarded\n"));

  String downgrade(String state) {
    String older = state;
    for (Map.Entry<Feature, String> addition : ADDITIONS) {
      if (versions.predates(addition.getKey())) {
        older = older.replaceAll("(?m)" + addition.getValue(), "");
      }
    }
    return older;
  }

  List<String> downgradeAndSplit(String state) {
    String older = downgrade(state);
    if (versions.has(Feature.NAME_SECTIONS) || older.length() <= StateParts.MAX_PART_LENGTH) {
      return StateParts.split(older);
    }
    List<String> parts = splitByLength(older);
    return versions.has(Feature.CONTINUOUS_PROVISIONER)
        ? StateParts.withChecksums(parts, older)
        : parts;
  }

  private static List<String> splitByLength(String state) {
    List<String> parts = new ArrayList<>();
    StringBuilder part = new StringBuilder();
    for (String line : state.split("(?<=\n)")) {
      if (part.length() + line.length() > StateParts.MAX_PART_LENGTH) {
        parts.add(part.toString());
        part.setLength(0);
      }
      part.append(line);
    }
    parts.add(part.toString());
    return parts;
  }
}
