package io.github.kafkak3s.mojo;

import io.github.kafkak3s.tasks.ShellQuoting;
import io.github.kafkak3s.tasks.TaskLog;
import org.apache.maven.plugin.logging.Log;

/** Writes the log of a task to Maven's log, with Maven properties quoted for any shell. */
record MavenLog(Log log) implements TaskLog {
  @Override
  public void debug(String message) {
    log.debug(message);
  }

  @Override
  public void info(String message) {
    log.info(ShellQuoting.quoteProperties(message));
  }

  @Override
  public void warn(String message) {
    log.warn(ShellQuoting.quoteProperties(message));
  }

  @Override
  public void error(String message) {
    log.error(ShellQuoting.quoteProperties(message));
  }

  @Override
  public boolean isInfoEnabled() {
    return log.isInfoEnabled();
  }
}
