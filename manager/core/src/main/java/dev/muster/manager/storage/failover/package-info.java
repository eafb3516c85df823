/**
 * Lets services with the label {@code muster.failover} go on without their host. {@link
 * dev.muster.manager.storage.failover.Witnesses} chooses who renews a task's lease, and {@link
 * dev.muster.manager.storage.failover.Failovers} says whether and when a slot fails over. Loops and status both ask
 * here. All is pure.
 */
@NullMarked
package dev.muster.manager.storage.failover;

import org.jspecify.annotations.NullMarked;
