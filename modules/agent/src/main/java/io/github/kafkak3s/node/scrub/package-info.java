/** Finds damaged log files, and repairs them when an administrator requests it. */
package io.github.kafkak3s.node.scrub;
