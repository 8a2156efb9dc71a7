/** Compares the history of a fault test with the manual's promises. It knows no kind of fault. */
package io.github.kafkak3s.faults.checker;
