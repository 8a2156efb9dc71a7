/** Reads and watches the mounted certificate. */
package io.github.kafkak3s.node.tls;
