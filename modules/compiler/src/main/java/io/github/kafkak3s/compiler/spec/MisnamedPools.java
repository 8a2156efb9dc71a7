package io.github.kafkak3s.compiler.spec;

import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.InputRules;
import io.github.kafkak3s.core.diagnostics.NearestName;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.yaml.YamlMap;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Reports an environment that seems to override a node pool that the base does not have. */
final class MisnamedPools {
  private MisnamedPools() {}

  /**
   * Reports each new pool of an environment that is too incomplete to be meant as an additional
   * pool.
   */
  static void report(YamlMap base, YamlMap environment, Findings findings) {
    String[] path = {"spec", KafkaSpec.NODE_POOLS.name()};
    List<String> inherited =
        base.entriesAt(path).stream().map(YamlMap.Entry::name).toList();
    List<String> candidates = new ArrayList<>(inherited);
    environment.entriesAt(path).forEach(pool -> candidates.remove(pool.name()));
    for (YamlMap.Entry pool : environment.entriesAt(path)) {
      List<String> missing = PoolSpec.SECTION_TYPE.requiredFieldNames().stream()
          .filter(field -> pool.value().at(field) == null)
          .toList();
      boolean isNew = pool.value() instanceof YamlMap && !inherited.contains(pool.name());
      if (isNew && !missing.isEmpty() && !candidates.isEmpty()) {
        List<String> meant =
            NearestName.findAmong(pool.name(), candidates).map(List::of).orElse(candidates);
        findings.add(
            InputRules.MISSING_FIELD,
            pool.keyLocation(),
            "the base has no node pool %s for this environment to override"
                .formatted(Texts.quote(pool.name())),
            "did you mean %s? To declare an additional pool instead, add %s"
                .formatted(
                    meant.stream().map(Texts::quote).collect(Collectors.joining(" or ")),
                    Texts.quoteAll(missing)));
      }
    }
  }
}
