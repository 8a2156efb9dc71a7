package io.github.kafkak3s.core.diagnostics;

/**
 * A secondary location of a finding.
 *
 * @param place the source location
 * @param text a short label for the location
 */
public record Related(Place place, String text) {}
