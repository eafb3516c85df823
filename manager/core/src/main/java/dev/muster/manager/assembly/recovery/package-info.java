/**
 * Backup and restore, and recovery of a cluster from the state of one manager.
 * {@link dev.muster.manager.assembly.recovery.ManagerRecovery} makes the directory from which that manager starts, whether the
 * state was found on a disk that survived or in a {@link dev.muster.manager.assembly.recovery.ManagerBackup};
 * {@link dev.muster.manager.assembly.recovery.SoleManager} decides which objects change, and is pure.
 * {@link dev.muster.manager.assembly.recovery.StateSaves} makes the backups that need no command.
 *
 * <p>May depend on the manager's root package, {@code state}, {@code settings}, {@code dev.muster.pki}, the checks in
 * {@code control.node}, {@code control.backup}, and {@code raft}, whose files it reads and writes while no manager runs on them. Start reading
 * at {@code ManagerRecovery}.
 */
@NullMarked
package dev.muster.manager.assembly.recovery;

import org.jspecify.annotations.NullMarked;
