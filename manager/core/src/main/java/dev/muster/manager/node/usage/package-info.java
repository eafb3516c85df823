/**
 * The resource usage of nodes and tasks: processors, memory, disk. Nodes report it to the leader with their heartbeats,
 * and the other managers copy it ({@link dev.muster.manager.node.usage.UsageCopier}). Each keeps 24 hours of a node and 15
 * minutes of a task ({@link dev.muster.manager.node.usage.UsageStore}), in memory only. The leader also keeps a minute of
 * the requests through routes, for which the others ask it. The traffic and usage of each service are kept for a day
 * ({@code ServiceRecords}), and copied in the same way.
 *
 * <p>Code that shows usage, on any manager, asks {@link dev.muster.manager.node.usage.ClusterUsage}: start reading there.
 * May depend on {@code dev.muster.api}, the state, the labels of {@code stack-spec} and gRPC.
 */
@NullMarked
package dev.muster.manager.node.usage;

import org.jspecify.annotations.NullMarked;
