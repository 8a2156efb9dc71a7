package io.github.kafkak3s.tasks;

/** Discards all messages. */
public final class SilentLog implements TaskLog {
  @Override
  public void debug(String message) {}

  @Override
  public void info(String message) {}

  @Override
  public void warn(String message) {}

  @Override
  public void error(String message) {}

  @Override
  public boolean isInfoEnabled() {
    return false;
  }
}
