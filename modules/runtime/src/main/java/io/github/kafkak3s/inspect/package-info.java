/**
 * The program that the {@code status} goal runs in a broker's pod. It may use only Java 11 and the
 * Kafka client library.
 */
package io.github.kafkak3s.inspect;
