/**
 * Reacts to changes of nodes. {@link dev.muster.manager.orchestrator.enforcer.MoveReconciler} moves tasks whose node is
 * drained, no longer meets their constraints or has no room for them;
 * {@link dev.muster.manager.orchestrator.enforcer.LostNodeReconciler} gives up the tasks of a node that has been down
 * for too long.
 *
 * <p>May depend on {@code dev.muster.manager.state}, loop, placement rules and orchestrator.slot. Pure. Start reading
 * at {@link dev.muster.manager.orchestrator.enforcer.MoveReconciler}.
 */
@NullMarked
package dev.muster.manager.orchestrator.enforcer;

import org.jspecify.annotations.NullMarked;
