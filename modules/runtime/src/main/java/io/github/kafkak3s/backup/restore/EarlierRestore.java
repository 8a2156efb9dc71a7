package io.github.kafkak3s.backup.restore;

import io.github.kafkak3s.program.ledger.RestoredTopic;
import java.util.List;
import java.util.stream.IntStream;

/** How a topic that a restore has created relates to the backup that is now requested. */
enum EarlierRestore {
  /** The topic is being loaded with the requested records. */
  RESUMABLE,
  /** The topic has the requested records, and its group offsets are not from a later moment. */
  DONE,
  /** The topic is from a later moment. */
  LATER,
  /** The topic lacks requested records, or is unfinished and has other records. */
  CONFLICTING;

  static EarlierRestore compare(RestoredTopic existing, RestoredTopic requested) {
    if (!existing.sourceTopicId().equals(requested.sourceTopicId())
        || !reaches(existing.endOffsets(), requested.endOffsets())) {
      return CONFLICTING;
    }
    if (!existing.isDone()) {
      boolean isSame = existing.moment().equals(requested.moment())
          && existing.endOffsets().equals(requested.endOffsets());
      return isSame ? RESUMABLE : CONFLICTING;
    }
    return existing.moment().isAfter(requested.moment()) ? LATER : DONE;
  }

  /** Returns whether every partition has at least the required end offset. */
  static boolean reaches(List<Long> ends, List<Long> required) {
    return ends.size() >= required.size()
        && IntStream.range(0, required.size())
            .allMatch(number -> ends.get(number) >= required.get(number));
  }
}
