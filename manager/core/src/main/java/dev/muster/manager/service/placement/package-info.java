/**
 * Rules over single objects that decide whether a node fits a task: constraint expressions, platforms, and a node's
 * remaining resources. Used by all code that chooses nodes or checks a choice: scheduler, global services, constraint
 * enforcer, and the control API, which validates expressions.
 *
 * <p>May depend on {@code state}, and the rules and templates below {@code dev.muster.api}. Pure. Start reading at
 * {@link dev.muster.manager.service.placement.Constraints}.
 */
@NullMarked
package dev.muster.manager.service.placement;

import org.jspecify.annotations.NullMarked;
