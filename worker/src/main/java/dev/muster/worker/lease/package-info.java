/**
 * The leases of tasks that may fail over. Start at {@link NodeLeases}, which grants and revokes them as a witness. Uses
 * the journal and the node's networks.
 */
@NullMarked
package dev.muster.worker.lease;

import org.jspecify.annotations.NullMarked;
