package io.github.kafkak3s.core.diagnostics;

import java.util.function.Supplier;

/** A supplier that computes its value on first use, and only once. This class is thread-safe. */
public final class Memoized<T> implements Supplier<T> {
  private final Supplier<T> source;
  private T value;

  public Memoized(Supplier<T> source) {
    this.source = source;
  }

  @Override
  public synchronized T get() {
    if (value == null) {
      value = source.get();
    }
    return value;
  }
}
