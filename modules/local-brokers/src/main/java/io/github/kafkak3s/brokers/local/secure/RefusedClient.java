package io.github.kafkak3s.brokers.local.secure;

import java.nio.file.Path;

/**
 * A client that the brokers must reject.
 *
 * @param description a description of its credentials, such as {@code a wrong password} or
 *     {@code no ACL}
 * @param listener the listener that the client connects to
 * @param properties the client config file, including {@code bootstrap.servers}
 * @param exception the simple name of the exception expected from {@code Admin.describeTopics} on
 *     an existing topic, such as {@code SaslAuthenticationException}
 */
public record RefusedClient(
    String description, String listener, Path properties, String exception) {}
