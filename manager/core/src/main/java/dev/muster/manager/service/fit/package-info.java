/**
 * Whether a task fits a node, and why not.
 *
 * <p>May depend on {@code dev.muster.manager.state} and the rules about placement and volumes; never on a loop. Start
 * reading at {@link dev.muster.manager.service.fit.NodeFilter}.
 */
@NullMarked
package dev.muster.manager.service.fit;

import org.jspecify.annotations.NullMarked;
