/**
 * Takes each task from its assignment to a running container, and removes it again.
 * {@link dev.muster.worker.task.TaskPlan} decides what comes next, as a pure function of the desired and the observed
 * state; {@link dev.muster.worker.task.TaskController} executes the steps, with one virtual thread per task;
 * {@code Preparation} and {@code Teardown} are the two long steps. Every step can be repeated, so a new controller
 * continues where an earlier one, or an earlier process, stopped.
 *
 * <p>May depend on {@code runtime}, {@code image}, {@code log}, {@code health}, {@code secret}, {@code volume},
 * {@code mount}, {@code journal}, {@code lock}, {@code event} and on {@code dev.muster.net}. Managers and connections
 * are handled in {@code agent}. Start reading at {@code TaskPlan}, then {@code TaskControllers}.
 */
@NullMarked
package dev.muster.worker.task;

import org.jspecify.annotations.NullMarked;
