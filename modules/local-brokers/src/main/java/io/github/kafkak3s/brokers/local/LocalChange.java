package io.github.kafkak3s.brokers.local;

import java.util.List;

/**
 * A difference between the bundle and the pods as they run locally.
 *
 * @param pods the affected pods, in order
 * @param subject a config property such as {@code listeners}, or a description such as {@code heap}
 * @param from the value in the bundle; empty if unset
 * @param to the local value; the first pod's value if it differs between pods
 * @param reason the reason, as a single clause
 */
public record LocalChange(
    List<String> pods, String subject, String from, String to, String reason) {}
