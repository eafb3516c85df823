/**
 * {@code muster backup}: where backups go, and which there are. Start at {@link dev.muster.cli.backup.BackupCommands}.
 */
@NullMarked
package dev.muster.cli.backup;

import org.jspecify.annotations.NullMarked;
