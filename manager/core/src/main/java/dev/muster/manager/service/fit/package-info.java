/**
 * Whether a task fits a node, and why not: the one answer for the scheduler, moves, updates and the dashboard.
 *
 * <p>May depend on {@code dev.muster.manager.state} and the rules about placement and volumes; never on a loop. Start
 * reading at {@link dev.muster.manager.service.fit.Fit}.
 */
@NullMarked
package dev.muster.manager.service.fit;

import org.jspecify.annotations.NullMarked;
