/**
 * All access to the objects of the Kafka server in this JVM. They are not an API, and can change in
 * any release. The public classes of this package return only plain values, and throw
 * {@link io.github.kafkak3s.node.internals.KafkaInternalsException} if Kafka lacks a class or a
 * member. {@code docs/agent.md} lists what they read and replace.
 */
package io.github.kafkak3s.node.internals;
