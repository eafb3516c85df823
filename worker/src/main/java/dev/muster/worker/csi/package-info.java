/**
 * The node's part in cluster volumes: it finds the CSI drivers among its tasks, makes the calls that managers assign,
 * and mounts volumes for tasks.
 *
 * <p>May depend on {@code mount}, {@code lock} and {@code volume}. Start reading at {@link dev.muster.worker.csi.CsiNode}.
 */
@NullMarked
package dev.muster.worker.csi;

import org.jspecify.annotations.NullMarked;
