/**
 * Pure rules about floating addresses: which nodes are their candidates, and who holds them. keepalived on the nodes
 * chooses the holder, so the managers only set the priorities. Depends on {@code state}, {@code placement} and {@code
 * route}. Start at {@link dev.muster.manager.address.AddressPlan}.
 */
@NullMarked
package dev.muster.manager.address;

import org.jspecify.annotations.NullMarked;
