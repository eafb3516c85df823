/**
 * The resource usage of nodes and tasks: processors, memory, disk. Nodes report it with their heartbeats; the leader
 * keeps the last 15 minutes ({@link dev.muster.manager.usage.UsageStore}), in memory only. A new leader begins with an
 * empty store.
 *
 * <p>Code that shows usage, on any manager, asks {@link dev.muster.manager.usage.ClusterUsage}: start reading there.
 * May depend on {@code dev.muster.api} and gRPC.
 */
@NullMarked
package dev.muster.manager.usage;

import org.jspecify.annotations.NullMarked;
