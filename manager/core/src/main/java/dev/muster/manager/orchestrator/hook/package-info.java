/**
 * Runs the pre_start steps that are due once for a revision, each as an extra task. Nodes run all other hooks.
 *
 * <p>May depend on {@code dev.muster.manager.state}, loop, orchestrator.slot, and the rules for placement, revisions,
 * rollbacks and dependencies. Pure. Start reading at {@link dev.muster.manager.orchestrator.hook.PreStartRun}.
 */
@NullMarked
package dev.muster.manager.orchestrator.hook;

import org.jspecify.annotations.NullMarked;
