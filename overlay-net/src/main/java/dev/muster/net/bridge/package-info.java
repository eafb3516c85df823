/** Bridge and macvlan networks, which exist on one host only. Start at {@link BridgeNetworks}. */
@NullMarked
package dev.muster.net.bridge;

import org.jspecify.annotations.NullMarked;
