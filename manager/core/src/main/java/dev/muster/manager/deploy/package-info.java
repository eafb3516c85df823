/**
 * Finds out and records how the deploys of stacks have ended.
 *
 * <p>May depend on the state, loop and health. Start reading at {@link dev.muster.manager.deploy.DeployResults}.
 */
@NullMarked
package dev.muster.manager.deploy;

import org.jspecify.annotations.NullMarked;
