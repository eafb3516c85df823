/**
 * Deletes objects that are no longer needed: tasks beyond the history limit; tasks, services and networks that are
 * marked for removal; and revisions that nothing refers to.
 * {@link dev.muster.manager.orchestrator.reaper.HistoryReconciler} trims the history, and
 * {@link dev.muster.manager.orchestrator.reaper.RemovalReconciler} completes removals.
 *
 * <p>May depend on {@code dev.muster.manager.state}, loop and orchestrator.slot. Pure. Start reading at
 * {@link dev.muster.manager.orchestrator.reaper.RemovalReconciler}.
 */
@NullMarked
package dev.muster.manager.orchestrator.reaper;

import org.jspecify.annotations.NullMarked;
