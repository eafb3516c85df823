/**
 * Decides what happens to the data in local volumes: backups, moves, restores and standby copies. Three pure loops keep
 * the records, begin operations on schedule, and take operations from step to step. Nodes do the copying.
 *
 * <p>May depend on state, loop, placement, dependency, settings and schedule. Start reading at
 * {@link dev.muster.manager.storage.OperationStep}.
 */
@NullMarked
package dev.muster.manager.storage;

import org.jspecify.annotations.NullMarked;
