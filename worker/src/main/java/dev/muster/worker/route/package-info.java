/**
 * Serves routes with a private HAProxy. {@code ProxyPlan} turns assignments into its files, and {@code SocketCommand}
 * turns changes of tasks into commands; both are pure. {@code ProxySupervisor} applies them, on the thread of {@link
 * dev.muster.worker.route.RouteProxy}, which is where to start reading. Knows nothing of the agent or of containers.
 */
@NullMarked
package dev.muster.worker.route;

import org.jspecify.annotations.NullMarked;
