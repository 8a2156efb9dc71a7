/** The program that {@code status} runs in the pod of a broker: Java 11 and Kafka's clients. */
package io.github.kafkak3s.inspect;
