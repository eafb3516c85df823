/**
 * The networks of one node. Start at {@link Overlay}: the managers' tables go in with {@code program}, containers get
 * their networks with {@code attach}. The {@code docs} folder of this module explains the design.
 *
 * The subjects are {@code overlay} (networks across nodes), {@code bridge} (networks of one host), {@code host}
 * (egress and published ports), {@code sandbox} (a container's network), {@code dns}, {@code tunnel} (encryption),
 * {@code lease} (for failovers) and {@code preflight}.
 * They share {@code config} and {@code repair}. Below them, {@code plan} decides what the kernel
 * should hold, {@code link} speaks netlink and {@code lb} nftables. This package composes them; none of them depends
 * on it. Depends on the messages of {@code proto}.
 */
@NullMarked
package dev.muster.net;

import org.jspecify.annotations.NullMarked;
