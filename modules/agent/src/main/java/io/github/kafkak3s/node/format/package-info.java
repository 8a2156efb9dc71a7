/** Decides whether a controller may format an empty disk, and repairs its quorum state. */
package io.github.kafkak3s.node.format;
