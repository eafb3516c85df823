/**
 * The manager half of a node. This package holds the types that the daemon and its manager exchange: where a manager
 * keeps its state, what it shares with the rest of the daemon, its keys, and why it cannot go on.
 *
 * <p>{@code assembly} puts a manager together, {@code recovery} makes backups and recovers a cluster from a backup or a
 * surviving manager. Inside, all parts communicate through {@code state}: loops and endpoints read it and propose
 * changes, {@code raft} agrees on them with the other managers. May depend on {@code state}, {@code raft},
 * {@code control.service}, {@code dev.muster.pki}, Netty and Micrometer. Start reading at
 * {@link dev.muster.manager.assembly.ManagerNode}.
 */
@NullMarked
package dev.muster.manager;

import org.jspecify.annotations.NullMarked;
