/** This node's part of each overlay network, and probes of the other hosts. Start at {@link LocalNetworks}. */
@NullMarked
package dev.muster.net.overlay;

import org.jspecify.annotations.NullMarked;
