package io.github.kafkak3s.faults.history;

/** The control record that commits or aborts a transaction in a partition. */
public record Marker(long offset, boolean commits) {}
