package io.github.kafkak3s.node.scrub;

import io.github.kafkak3s.node.common.LogFiles;
import io.github.kafkak3s.node.scrub.Damage.Kind;
import io.github.kafkak3s.program.segments.DamagedSegmentException;
import io.github.kafkak3s.program.segments.SegmentReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.function.LongConsumer;

/** Verifies the segments of one replica, while Kafka appends, compacts and deletes them. */
final class LogVerifier {

  /** Decides whether missing offsets are damage. Compaction and restores leave gaps too. */
  interface Gaps {
    boolean isDamage(long from, long to);
  }

  private static final long CONFIRMATION_PAUSE_MILLIS = 1_000;

  private final Path directory;
  private final long endOffset;
  private final Gaps gaps;
  private final Pace pace;

  /**
   * Creates a verifier.
   *
   * @param endOffset the high watermark, below which Kafka does not truncate
   */
  LogVerifier(Path directory, long endOffset, Gaps gaps, Pace pace) {
    this.directory = directory;
    this.endOffset = endOffset;
    this.gaps = gaps;
    this.pace = pace;
  }

  /**
   * Returns the first damage in the segments from an offset on.
   *
   * @param progress receives the base offset of each segment before it is read
   */
  Optional<Damage> findDamage(long fromOffset, LongConsumer progress)
      throws IOException, InterruptedException {
    NavigableMap<Long, Path> segments = LogFiles.segments(directory);
    Long base = segments.ceilingKey(fromOffset);
    while (base != null && base < endOffset) {
      progress.accept(base);
      Optional<Damage> damage = verifySegment(segments, base, pace);
      if (damage.isPresent()) {
        // Kafka may have been replacing or rolling the segment.
        Thread.sleep(CONFIRMATION_PAUSE_MILLIS);
        segments = LogFiles.segments(directory);
        if (segments.containsKey(base)) {
          Optional<Damage> again = verifySegment(segments, base, Pace.unlimited());
          if (again.isPresent()) {
            return again;
          }
        }
      }
      base = segments.higherKey(base);
    }
    return Optional.empty();
  }

  private Optional<Damage> verifySegment(NavigableMap<Long, Path> segments, long base, Pace speed)
      throws InterruptedException {
    Long nextBase = segments.higherKey(base);
    boolean isClosed = nextBase != null;
    long limit = isClosed ? nextBase : Long.MAX_VALUE;
    long end = Math.min(limit, endOffset);
    long reached = base;
    long newest = -1;
    speed.afterReading(Pace.BYTES_PER_FILE);
    try (SegmentReader batch = new SegmentReader(segments.get(base), base, limit)) {
      while (reached < end && batch.nextHeader()) {
        if (reached < batch.baseOffset() && gaps.isDamage(reached, batch.baseOffset())) {
          return Optional.of(new Damage(Kind.GAP, reached));
        }
        reached = batch.nextOffset();
        newest = Math.max(newest, TimeIndex.timestampOf(batch));
        boolean hasPaused = speed.afterReading(batch.size());
        if (hasPaused && Files.notExists(segments.get(base))) {
          // A deleted segment takes disk space for as long as it is open.
          return Optional.empty();
        }
      }
      if (reached < end && gaps.isDamage(reached, end)) {
        return Optional.of(new Damage(Kind.GAP, reached));
      }
      if (isClosed && new TimeIndex(segments.get(base), base).endsBefore(newest)) {
        return Optional.of(new Damage(Kind.TIME_INDEX, base));
      }
      return Optional.empty();
    } catch (DamagedSegmentException e) {
      return Optional.of(new Damage(Kind.BATCH, reached));
    } catch (NoSuchFileException deleted) {
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of(new Damage(Kind.UNREADABLE, reached));
    }
  }
}
