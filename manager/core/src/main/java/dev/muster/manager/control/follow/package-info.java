/**
 * Follows the tags of images, and stacks in git repositories. Updates and deploys go through {@code service} and
 * {@code stack}, as those of users do. Also depends on {@code request} and {@code dev.muster.manager.control.git}. Start at
 * {@link dev.muster.manager.control.follow.Following} for the calls, and at
 * {@link dev.muster.manager.control.follow.Follower} for the leader's work.
 */
@NullMarked
package dev.muster.manager.control.follow;

import org.jspecify.annotations.NullMarked;
