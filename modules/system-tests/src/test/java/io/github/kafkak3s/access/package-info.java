/** Compares the access that real brokers grant with the access that plans show. */
package io.github.kafkak3s.access;
