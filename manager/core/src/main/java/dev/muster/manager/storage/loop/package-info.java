/**
 * The loops for volumes. Three keep the records of local volumes, begin operations on schedule, and take operations
 * from step to step. One stores what nodes have found behind mounts. Two keep leases and begin failovers.
 * {@link dev.muster.manager.storage.loop.CsiReconciler} takes cluster volumes from their creation
 * to their deletion. All are pure.
 */
@NullMarked
package dev.muster.manager.storage.loop;

import org.jspecify.annotations.NullMarked;
