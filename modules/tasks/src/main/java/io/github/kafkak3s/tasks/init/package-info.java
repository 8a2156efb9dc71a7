/** The init goal, which writes a starter file or imports manifests. */
package io.github.kafkak3s.tasks.init;
