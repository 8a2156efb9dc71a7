package io.github.kafkak3s.faults.schedule;

import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The inputs of a random schedule. */
record Seed(long number, Set<Variant> variants, int incidents) {
  /** Lower seeds always have the agent, so that their recorded schedules can be replayed. */
  static final int FIRST_SEED_WITHOUT_AGENT = 2000;

  /** Lower seeds are never aged, and freeze a file system instead of hanging its device. */
  static final int FIRST_AGED_SEED = 3000;

  private static final int DEFAULT_INCIDENTS = 6;
  private static final Pattern NAME = Pattern.compile("seed-([0-9]{1,18})((?:\\+[a-z0-9-]+)*)");
  private static final Pattern INCIDENTS = Pattern.compile("([1-9][0-9]?)-incidents?");

  /**
   * Parses a name such as {@code seed-7} or {@code seed-7+no-sync+2-incidents}. The number chooses
   * the variants, unless the name has a variant or {@code checklist}.
   *
   * @return empty if the name is not that of a random schedule
   */
  static Optional<Seed> parse(String name) {
    Matcher parts = NAME.matcher(name);
    if (!parts.matches()) {
      return Optional.empty();
    }
    long number = Long.parseLong(parts.group(1));
    int incidents = DEFAULT_INCIDENTS;
    Set<Variant> variants = EnumSet.noneOf(Variant.class);
    boolean isChecklist = false;
    for (String option : Stream.of(parts.group(2).split("\\+")).skip(1).toList()) {
      Matcher count = INCIDENTS.matcher(option);
      if (count.matches()) {
        incidents = Integer.parseInt(count.group(1));
      } else if (option.equals(Schedule.CHECKLIST)) {
        isChecklist = true;
      } else {
        variants.add(Variant.parse(option));
      }
    }
    if (variants.isEmpty() && !isChecklist) {
      variants = randomVariants(number);
    }
    return Optional.of(new Seed(number, variants, incidents));
  }

  /** Uses its own random numbers, so that naming the same variants gives the same schedule. */
  private static Set<Variant> randomVariants(long number) {
    SplittableRandom random = new SplittableRandom(~number);
    Set<Variant> variants = EnumSet.noneOf(Variant.class);
    for (Variant variant : Variant.RANDOM) {
      if (random.nextInt(3) == 0) {
        variants.add(variant);
      }
    }
    if (number >= FIRST_SEED_WITHOUT_AGENT && random.nextBoolean()) {
      variants.add(Variant.NO_AGENT);
      // That variant turns off a part of the agent.
      variants.remove(Variant.MANUAL_RECOVERY);
    }
    if (number >= FIRST_AGED_SEED && random.nextBoolean()) {
      variants.add(Variant.AGED);
    }
    return variants;
  }
}
