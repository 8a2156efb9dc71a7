/** Plans and runs partition reassignments, for the provisioner and for restores. */
package io.github.kafkak3s.program.placement;
