/** Image rules (KK40xx): how the Kafka images read environment variables and mounted files. */
package io.github.kafkak3s.lint.rules.image;
