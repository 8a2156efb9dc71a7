/**
 * Reads earlier output of the compiler, from the output directory or another commit. Files are
 * parsed as YAML, so their formatting makes no difference. Both sides of a merge conflict are read,
 * because the cluster may run either side.
 */
package io.github.kafkak3s.compiler.previous;
