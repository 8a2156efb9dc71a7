package io.github.kafkak3s.lint.rules.availability;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * JVM options that newer Java releases have removed and now reject at startup. Tested with Java 17
 * and 25; the data for other releases comes from HotSpot's list of special flags
 * ({@code arguments.cpp}).
 */
final class RemovedJvmOptions {

  /** The first Java release that rejects each option. */
  private static final Map<String, Integer> REMOVAL_RELEASE_BY_OPTION = parseRemovalTable("""
      9 -Xincgc GCLogFileSize NumberOfGCLogFiles PrintAdaptiveSizePolicy \
      PrintGCApplicationConcurrentTime PrintGCApplicationStoppedTime PrintGCDateStamps \
      PrintGCTimeStamps PrintHeapAtGC PrintReferenceGC PrintTenuringDistribution \
      UseGCLogFileRotation \
      10 -d64 \
      11 UseCGroupMemoryLimitForHeap UseParNewGC \
      13 AggressiveOpts \
      15 UseConcMarkSweepGC UseCMSInitiatingOccupancyOnly \
      17 MaxPermSize PermSize TraceClassLoading UseParallelOldGC PrintSafepointStatistics \
      PrintSafepointStatisticsCount PrintStringDeduplicationStatistics TraceClassUnloading \
      UnlockCommercialFeatures UseFastAccessorMethods UseMembar \
      19 BiasedLockingStartupDelay UseBiasedLocking \
      25 -Xnoagent CriticalJNINatives DefaultMaxRAMFraction G1ConcRefinementGreenZone \
      G1ConcRefinementRedZone G1ConcRefinementServiceIntervalMillis \
      G1ConcRefinementThresholdStep G1ConcRefinementYellowZone G1RSetRegionEntries \
      G1UseAdaptiveConcRefinement InitialRAMFraction MaxRAMFraction MinRAMFraction \
      ScavengeBeforeFullGC \
      """);

  private static final int CMS_REJECTED_SINCE_JAVA = 15;

  private RemovedJvmOptions() {}

  /**
   * Parses a table in which each Java release number is followed by the options that it removed.
   */
  private static Map<String, Integer> parseRemovalTable(String table) {
    Map<String, Integer> since = new HashMap<>();
    int release = 0;
    for (String word : table.split(" ")) {
      if (Character.isDigit(word.charAt(0))) {
        release = Integer.parseInt(word);
      } else {
        since.put(word, release);
      }
    }
    return since;
  }

  /** Returns the first option that a Java release rejects. */
  static Optional<String> findRejectedOption(String options, int java) {
    if (options.contains("-XX:+IgnoreUnrecognizedVMOptions")) {
      return Optional.empty();
    }
    for (String word : options.strip().split("\\s+")) {
      String name = word;
      if (word.startsWith("-XX:")) {
        int start = word.startsWith("-XX:+") || word.startsWith("-XX:-") ? 5 : 4;
        int equals = word.indexOf('=');
        name = word.substring(start, equals < 0 ? word.length() : equals);
      }
      int since = name.startsWith("CMS")
          ? CMS_REJECTED_SINCE_JAVA
          : REMOVAL_RELEASE_BY_OPTION.getOrDefault(name, Integer.MAX_VALUE);
      if (java >= since) {
        return Optional.of(word);
      }
    }
    return Optional.empty();
  }
}
