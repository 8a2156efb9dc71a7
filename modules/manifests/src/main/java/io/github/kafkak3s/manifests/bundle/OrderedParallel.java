package io.github.kafkak3s.manifests.bundle;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** Processes items, such as bundles, in parallel and delivers the results in input order. */
public final class OrderedParallel {
  /** The number of items per batch, which limits memory use when there are many bundles. */
  private static final int BATCH_SIZE = 64;

  private OrderedParallel() {}

  /**
   * Applies {@code work} to each item and passes the results to {@code consumer} in input order, on
   * the calling thread.
   *
   * @param minParallel the minimum number of items for which parallel execution pays off
   */
  public static <I, O> void mapInOrder(
      List<I> items, int minParallel, Function<I, O> work, Consumer<O> consumer) {
    for (int from = 0; from < items.size(); from += BATCH_SIZE) {
      List<I> some = items.subList(from, Math.min(items.size(), from + BATCH_SIZE));
      Stream<I> stream = items.size() < minParallel ? some.stream() : some.parallelStream();
      stream.map(work).toList().forEach(consumer);
    }
  }
}
