/**
 * Backups of volumes with restic. {@link dev.muster.worker.backup.VolumeBackups} does the works that managers assign, and
 * {@link dev.muster.worker.backup.Restic} is the boundary to the program. May use {@code storage} and {@code volume}.
 */
@NullMarked
package dev.muster.worker.backup;

import org.jspecify.annotations.NullMarked;
