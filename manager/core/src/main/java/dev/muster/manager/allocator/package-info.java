/**
 * Allocates the values that must be unique in the cluster: subnets and VNIs to networks, virtual addresses and
 * published ports to services, addresses to tasks, and to each node an address in every network that it takes part in.
 * Nothing is kept outside the state: an address is free if no object in the state has it, so none can leak; cursors
 * only delay reuse.
 *
 * <p>May depend on {@code state}, {@code loop}, {@code placement} and {@code settings}; never on orchestrators or the
 * scheduler. Start reading at {@link dev.muster.manager.allocator.AllocatorReconciler}.
 */
@NullMarked
package dev.muster.manager.allocator;

import org.jspecify.annotations.NullMarked;
