/** The host's own namespace: egress, published ports, forwarding, other firewalls. Start at {@link HostSide}. */
@NullMarked
package dev.muster.net.host;

import org.jspecify.annotations.NullMarked;
