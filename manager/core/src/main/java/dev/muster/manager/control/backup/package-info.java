/**
 * Where backups go. {@link dev.muster.manager.control.backup.BackupTargets} has the calls, and reaches the target
 * through {@link dev.muster.manager.control.backup.Repositories}, which the daemon implements with restic.
 */
@NullMarked
package dev.muster.manager.control.backup;

import org.jspecify.annotations.NullMarked;
