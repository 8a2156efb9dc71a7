/**
 * Code that the runtime's programs share. This package has no jar of its own: the build copies its
 * classes into each jar that uses them.
 */
package io.github.kafkak3s.program;
