package io.github.kafkak3s.compiler.cluster;

import static io.github.kafkak3s.core.diagnostics.InputRules.COMPILER_MANAGED_PROPERTY;
import static io.github.kafkak3s.core.diagnostics.InputRules.WRONG_TYPE;

import io.github.kafkak3s.compiler.cluster.Pool.Resources;
import io.github.kafkak3s.compiler.spec.Located;
import io.github.kafkak3s.compiler.spec.PoolSpec;
import io.github.kafkak3s.compiler.spec.ResourcesSpec;
import io.github.kafkak3s.compiler.spec.StorageSpec;
import io.github.kafkak3s.core.diagnostics.CompilerRules;
import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.kubernetes.Quantity;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Resolves a pool's CPU, memory and heap settings. */
record ResourceResolver(PoolSpec pool, Findings findings) {
  /** The minimum of the default heap size, in MiB. */
  private static final int MIN_HEAP_MIB = 256;

  /**
   * The upper limit for the default heap size, in MiB, taken from Kafka's operations guide. Any
   * additional memory is more useful as page cache.
   */
  private static final int MAX_DEFAULT_HEAP_MIB = 6144;

  /**
   * CPU amounts of this size or larger are assumed to lack a unit, such as {@code 250} instead of
   * {@code 250m}.
   */
  private static final Quantity IMPLAUSIBLE_CORE_COUNT = Quantity.of("100");

  private static final String CPU = "cpu";
  private static final String MEMORY = "memory";
  private static final Pattern HEAP_SIZE =
      Pattern.compile("-Xm[sx].*|-XX:(Initial|Max|Min)(HeapSize|RAMPercentage|RAMFraction)=.*");

  Resources resolve(boolean broker) {
    SourceLocation location = pool.location();
    int before = findings.errorCount();
    rejectMissingUnits();
    rejectHeapInJvmOptions();
    if (findings.errorCount() > before) {
      return new Resources(Map.of(), Map.of(), MIN_HEAP_MIB);
    }
    Located<Quantity> memory =
        new Located<>(Quantity.of(broker ? "1Gi" : "512Mi"), location, false);
    Map<String, Located<Quantity>> requests = new TreeMap<>();
    requests.put(CPU, new Located<>(Quantity.of("500m"), location, false));
    requests.put(MEMORY, memory);
    requests.putAll(pool.value(PoolSpec.RESOURCES).value(ResourcesSpec.REQUESTS));
    Map<String, Located<Quantity>> limits = new TreeMap<>();
    limits.put(MEMORY, memory);
    limits.putAll(pool.value(PoolSpec.RESOURCES).value(ResourcesSpec.LIMITS));
    for (Map.Entry<String, Located<Quantity>> request : requests.entrySet()) {
      rejectRequestAboveLimit(request.getKey(), request.getValue(), limits.get(request.getKey()));
    }
    Located<Quantity> limit = limits.get(MEMORY);
    long limitMebibytes = limit.value().mebibytes();
    long half = Math.max(MIN_HEAP_MIB, Math.min(MAX_DEFAULT_HEAP_MIB, limitMebibytes / 2));
    int heap = pool.optionalValue(PoolSpec.HEAP).orElse((int) half);
    if (heap >= limitMebibytes) {
      findings.add(new Finding(
          CompilerRules.HEAP_ABOVE_LIMIT,
          Severity.ERROR,
          pool.find(PoolSpec.HEAP).map(Located::location).orElse(limit.location()),
          ("the JVM heap of %sm does not fit into the memory limit of %s, so the container would"
                  + " be OOMKilled")
              .formatted(heap, limit.value().toCanonicalForm()),
          "set resources.limits.memory to at least %sMi, twice the heap".formatted(2L * heap)));
    }
    return new Resources(toCanonicalQuantities(requests), toCanonicalQuantities(limits), heap);
  }

  /**
   * Reports quantities that probably lack a unit: sizes below 1 MiB and CPU amounts of 100 cores or
   * more.
   */
  private void rejectMissingUnits() {
    rejectSizeBelowOneMebibyte(pool.value(PoolSpec.STORAGE).get(StorageSpec.SIZE));
    for (Map<String, Located<Quantity>> amounts : List.of(
        pool.value(PoolSpec.RESOURCES).value(ResourcesSpec.REQUESTS),
        pool.value(PoolSpec.RESOURCES).value(ResourcesSpec.LIMITS))) {
      for (String resource : List.of(MEMORY, "ephemeral-storage")) {
        if (amounts.containsKey(resource)) {
          rejectSizeBelowOneMebibyte(amounts.get(resource));
        }
      }
      if (amounts.containsKey(CPU)) {
        rejectImplausibleCoreCount(amounts.get(CPU));
      }
    }
  }

  private void rejectImplausibleCoreCount(Located<Quantity> cpu) {
    if (cpu.value().compareTo(IMPLAUSIBLE_CORE_COUNT) >= 0) {
      String cores = cpu.value().amount().toBigInteger().toString();
      findings.add(
          WRONG_TYPE,
          cpu.location(),
          "the CPU value %s has no unit, so it means %s cores"
              .formatted(cpu.value().toCanonicalForm(), cores),
          "add the unit \"m\" for millicores, such as 500m for half a core");
    }
  }

  private void rejectSizeBelowOneMebibyte(Located<Quantity> size) {
    if (size.value().mebibytes() == 0) {
      String text = size.value().toCanonicalForm();
      boolean isMilli = text.endsWith("m");
      findings.add(
          WRONG_TYPE,
          size.location(),
          "the size %s is %s"
              .formatted(
                  text,
                  isMilli
                      ? "tiny, because the unit \"m\" means thousandths of a byte"
                      : "less than 1 MiB, which is too small for memory or storage"),
          "write the size with a binary unit, such as %s"
              .formatted(isMilli ? text.substring(0, text.length() - 1) + "Mi" : "512Mi or 10Gi"));
    }
  }

  /**
   * Reports heap sizes in {@code jvmOptions}, which would conflict with {@code heap}: the JVM uses
   * the last value.
   */
  private void rejectHeapInJvmOptions() {
    for (Located<String> option : pool.value(PoolSpec.JVM_OPTIONS)) {
      if (HEAP_SIZE.matcher(option.value()).matches()) {
        findings.add(
            COMPILER_MANAGED_PROPERTY,
            option.location(),
            "the JVM option \"%s\" conflicts with the heap size that the plugin sets"
                .formatted(option.value()),
            "remove this option, and set the pool's \"heap\" field instead");
      }
    }
  }

  private void rejectRequestAboveLimit(
      String name, Located<Quantity> request, Located<Quantity> limit) {
    if (limit != null && request.value().compareTo(limit.value()) > 0) {
      findings.add(
          WRONG_TYPE,
          request.isExplicit() ? request.location() : limit.location(),
          "the %s request %s%s is above the limit %s%s, so the API server would reject the pods"
              .formatted(
                  name,
                  request.value().toCanonicalForm(),
                  request.isExplicit() ? "" : " (the default)",
                  limit.value().toCanonicalForm(),
                  limit.isExplicit() ? "" : " (the default)"),
          ("set both resources.requests.%s and resources.limits.%s, with the request no higher "
                  + "than the limit")
              .formatted(name, name));
    }
  }

  private static Map<String, String> toCanonicalQuantities(Map<String, Located<Quantity>> amounts) {
    Map<String, String> texts = new TreeMap<>();
    for (Map.Entry<String, Located<Quantity>> amount : amounts.entrySet()) {
      texts.put(amount.getKey(), amount.getValue().value().toCanonicalForm());
    }
    return texts;
  }
}
