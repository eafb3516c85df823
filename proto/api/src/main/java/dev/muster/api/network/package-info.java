/**
 * Subnets, and the rules for networks, published ports and routes that managers, nodes and clients share. Pure. Start
 * reading at {@link dev.muster.api.network.Subnet}.
 */
@NullMarked
package dev.muster.api.network;

import org.jspecify.annotations.NullMarked;
