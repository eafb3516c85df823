/**
 * Makes stacks follow git repositories, and deploys their commits through {@code stack}, as users do. Also depends on
 * {@code request} and {@code git}. Start reading at {@link dev.muster.manager.control.follow.Following}.
 */
@NullMarked
package dev.muster.manager.control.follow;

import org.jspecify.annotations.NullMarked;
