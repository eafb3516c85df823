/**
 * How a leader takes its cluster from one release to the next: it raises the feature level, and runs the conversions
 * of the stored state, which the daemon gives it.
 *
 * <p>May depend on {@code dev.muster.manager.state} and {@code dev.muster.manager.loop}. Start reading at
 * {@link dev.muster.manager.upgrade.ClusterUpgrade}.
 */
@NullMarked
package dev.muster.manager.upgrade;

import org.jspecify.annotations.NullMarked;
