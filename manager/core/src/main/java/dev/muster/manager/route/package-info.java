/**
 * Pure rules about routes, which the control API, the dispatcher and the certificates share: which routes are in force,
 * which nodes serve them, and why one does not work. Depends on {@code state} and {@code placement}. Start at
 * {@link dev.muster.manager.route.VirtualHosts}.
 */
@NullMarked
package dev.muster.manager.route;

import org.jspecify.annotations.NullMarked;
