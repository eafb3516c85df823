/**
 * Runs the guards of this node's tasks: the scripts that freeze a task while its lease has run out. Start with
 * {@code guard.sh} and {@link dev.muster.worker.guard.Guards}; {@code worker/docs/leases.md} has the reasons. It knows
 * nothing of sessions or of the task's controller.
 */
@NullMarked
package dev.muster.worker.guard;

import org.jspecify.annotations.NullMarked;
