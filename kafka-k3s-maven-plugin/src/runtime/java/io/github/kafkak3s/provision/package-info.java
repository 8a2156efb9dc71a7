/**
 * The program that makes a running cluster hold what is declared: topics, and what a cluster takes
 * at run time alone. It runs in the JVM of Kafka's image, with Kafka's clients and nothing of ours,
 * so it is written for Java 11.
 */
package io.github.kafkak3s.provision;
