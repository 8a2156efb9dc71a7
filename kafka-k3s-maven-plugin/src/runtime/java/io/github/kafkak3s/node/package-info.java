/**
 * The programs that run in the pods of Kafka, in the JVM of its image: with Kafka's clients and
 * nothing of ours, written for Java 11.
 */
package io.github.kafkak3s.node;
