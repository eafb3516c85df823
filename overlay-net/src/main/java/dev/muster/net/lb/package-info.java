/**
 * Load balancing with nftables: decides which task gets a connection to a virtual address or a published port. Depends
 * on {@code plan} and {@code link}.
 *
 * <p>There are three tables. Each has a class that writes its text:
 * {@link dev.muster.net.lb.VipTable} in an overlay network's hidden namespace, {@link dev.muster.net.lb.HostTable} in
 * the host's (routing mesh, host ports, egress), and {@link dev.muster.net.lb.SandboxTable} in a container's (DNS,
 * replies of the mesh). {@link dev.muster.net.lb.WrittenTable} tracks a table's content: it writes changes as elements of
 * maps, in one transaction, and a whole table only when its current content is unknown.
 * {@link dev.muster.net.lb.PortProbeTable} exists only during a port check, and
 * {@link dev.muster.net.lb.DelayTable} only during the pause of a migration.
 * {@link dev.muster.net.lb.Nftables} is the only class that calls libnftables, or has {@code nft} run in its place.
 */
@NullMarked
package dev.muster.net.lb;

import org.jspecify.annotations.NullMarked;
