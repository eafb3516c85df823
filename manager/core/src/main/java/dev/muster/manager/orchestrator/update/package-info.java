/**
 * Rolling updates and rollbacks. {@link dev.muster.manager.orchestrator.update.UpdateReconciler} looks at services
 * whose slots are outdated and carries each a step further with one
 * {@link dev.muster.manager.orchestrator.update.UpdateRun}: it notes the progress of the slots that were started,
 * pauses or rolls back if too many failed, starts more slots, and finishes. The progress is stored in the state, so
 * that another leader can continue from there.
 * {@link dev.muster.manager.orchestrator.update.CanaryReconciler} runs the trial that may come before an update.
 *
 * <p>May depend on {@code dev.muster.manager.state}, loop, placement, revision and dependency rules, and
 * orchestrator.slot. Pure. Start reading at {@link dev.muster.manager.orchestrator.update.UpdateRun}.
 */
@NullMarked
package dev.muster.manager.orchestrator.update;

import org.jspecify.annotations.NullMarked;
