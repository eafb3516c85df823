/**
 * Pure rules for the data in volumes: backups, moves, restores, standby copies, and the work of CSI drivers. The loops
 * in {@code loop} apply them, and nodes do the copying.
 *
 * <p>May depend on {@code state} and {@code service}. Start reading at {@link
 * dev.muster.manager.storage.OperationStep}.
 */
@NullMarked
package dev.muster.manager.storage;

import org.jspecify.annotations.NullMarked;
