/**
 * The leader's checks of followed tags and repositories. It updates and deploys through the control API, as users do.
 * Start reading at {@link dev.muster.manager.control.loop.Follower}.
 */
@NullMarked
package dev.muster.manager.control.loop;

import org.jspecify.annotations.NullMarked;
