/** The changes of one pass, and the differences that it leaves unapplied. */
package io.github.kafkak3s.provision.changes;
