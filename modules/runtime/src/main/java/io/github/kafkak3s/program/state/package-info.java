/** The desired state that the compiler writes for the provisioner. */
package io.github.kafkak3s.program.state;
