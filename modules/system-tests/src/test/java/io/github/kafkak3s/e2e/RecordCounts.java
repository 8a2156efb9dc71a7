package io.github.kafkak3s.e2e;

/**
 * A client's record statistics since the previous count.
 *
 * @param acknowledged the number of records that brokers acknowledged with acks=all
 * @param read the number of those records that a consumer read back
 * @param lost the number of acknowledged records that a consumer could not read, including records
 *     from earlier counts
 * @param failed the number of sends that failed with a non-retriable error
 * @param pauseMillis the longest gap between acknowledgements on any partition
 */
record RecordCounts(long acknowledged, long read, long lost, long failed, long pauseMillis) {
  static final RecordCounts NONE = new RecordCounts(0, 0, 0, 0, 0);

  /** Parses a result line from {@link ClientProgram}. */
  static RecordCounts parse(String line) {
    String[] numbers = line.strip().split(" ", -1);
    return new RecordCounts(
        Long.parseLong(numbers[0]),
        Long.parseLong(numbers[1]),
        Long.parseLong(numbers[2]),
        Long.parseLong(numbers[3]),
        Long.parseLong(numbers[4]));
  }

  RecordCounts plus(RecordCounts other) {
    return new RecordCounts(
        acknowledged + other.acknowledged,
        read + other.read,
        lost + other.lost,
        failed + other.failed,
        Math.max(pauseMillis, other.pauseMillis));
  }
}
