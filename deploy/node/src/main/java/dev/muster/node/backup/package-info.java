/**
 * Joins the manager to the worker's restic ({@link dev.muster.node.backup.ResticRepositories}), and runs the saves of the
 * cluster's state ({@link dev.muster.node.backup.StateSaver}) with its shared images ({@code ImageBackups}).
 */
@NullMarked
package dev.muster.node.backup;

import org.jspecify.annotations.NullMarked;
