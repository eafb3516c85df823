/**
 * Finds out and records how the deploys of stacks have ended.
 *
 * <p>May depend on the state, loop and health. Start reading at {@link dev.muster.manager.monitoring.loop.DeployResults}.
 */
@NullMarked
package dev.muster.manager.monitoring.loop;

import org.jspecify.annotations.NullMarked;
