/** Tests that run faulty clients beside a correct client, on real brokers with small heaps. */
package io.github.kafkak3s.overload;
