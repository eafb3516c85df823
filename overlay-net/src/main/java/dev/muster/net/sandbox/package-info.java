/** The network of each container: its namespace, links, routes and record. Start at {@link Sandboxes}. */
@NullMarked
package dev.muster.net.sandbox;

import org.jspecify.annotations.NullMarked;
