/**
 * How the managers agree on one state. {@code raft} is the replicated log, {@code membership} decides which nodes are
 * managers, and {@code peer} lets a follower serve users through the leader. The three do not use each other.
 */
@NullMarked
package dev.muster.manager.consensus;

import org.jspecify.annotations.NullMarked;
