package io.github.kafkak3s.compiler.spec;

import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlScalar;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A loss that {@code restore.allowPartial} accepts. */
public enum RestoreWaiver {
  MISSING_PARTITIONS("missingPartitions"),
  OUTDATED_BACKUPS("outdatedBackups"),
  EXPIRED_RECORDS("expiredRecords");

  /** A list of waivers, a single waiver, or a boolean for all or none of them. */
  static final ValueType<Set<RestoreWaiver>> SET_TYPE = new SetType();

  private final String yamlValue;

  RestoreWaiver(String yamlValue) {
    this.yamlValue = yamlValue;
  }

  /** Returns the name in kafka.yaml and in the settings of {@code backup.jar}. */
  public String yamlValue() {
    return yamlValue;
  }

  private static Map<String, RestoreWaiver> byName() {
    Map<String, RestoreWaiver> waivers = new LinkedHashMap<>();
    for (RestoreWaiver waiver : values()) {
      waivers.put(waiver.yamlValue, waiver);
    }
    return waivers;
  }

  private record SetType() implements ValueType<Set<RestoreWaiver>> {
    @Override
    public Optional<Set<RestoreWaiver>> read(YamlNode node, Findings findings) {
      ValueType<RestoreWaiver> name = ValueTypes.choice(byName());
      if (!(node instanceof YamlScalar scalar)) {
        return ValueTypes.listOf(name).read(node, findings).map(names -> {
          Set<RestoreWaiver> waivers = EnumSet.noneOf(RestoreWaiver.class);
          waivers.addAll(Located.withoutLocations(names));
          return waivers;
        });
      }
      if (scalar.text().matches("(?i)true|false|yes|no|on|off")) {
        return ValueTypes.bool()
            .read(node, findings)
            .map(isAll -> isAll ? EnumSet.allOf(RestoreWaiver.class) : Set.of());
      }
      return name.read(node, findings).map(Set::of);
    }

    @Override
    public Map<String, Object> schema(boolean partial) {
      ValueType<RestoreWaiver> name = ValueTypes.choice(byName());
      return Map.of(
          "anyOf",
          List.of(
              ValueTypes.bool().schema(partial),
              name.schema(partial),
              ValueTypes.listOf(name).schema(partial)));
    }

    @Override
    public String description() {
      return "true, false, or a list of " + String.join(", ", byName().keySet());
    }
  }
}
