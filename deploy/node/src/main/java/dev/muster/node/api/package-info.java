/**
 * The daemon's listeners for users: the local socket, the TCP port for clients with certificates, and the dashboard's
 * port. They serve the routes of the manager's gate, of Docker's API and of the dashboard. The calls of {@code
 * muster.v1.NodeControl} work without a cluster and are implemented here.
 *
 * <p>May use {@code host}, {@code member} and {@code metrics}. Start reading at {@code ApiRoutes}.
 */
@NullMarked
package dev.muster.node.api;

import org.jspecify.annotations.NullMarked;
