/**
 * Where a Raft member's files are ({@link GroupDirectories}), and how they are written durably and for their owner only
 * ({@link AtomicFiles}).
 *
 * <p>May depend on Ratis only.
 */
@NullMarked
package dev.muster.manager.consensus.raft.disk;

import org.jspecify.annotations.NullMarked;
