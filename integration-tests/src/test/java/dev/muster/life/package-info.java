/**
 * A cluster's life: ordinary events, drawn from a seed, on real hosts. {@code Life} runs it. {@code Service} lists the
 * workload, {@code Events} changes the cluster and the {@code Model} alike, and {@code Census} finds what really runs,
 * without asking Muster. After an event, {@code TaskPromises}, {@code NetworkPromises} and {@code Statements} compare
 * the three. The {@code Ledger} is a database under writes, with events and a promise of its own.
 * {@code Failovers} and {@code Freezes} watch what its label {@code muster.failover} does. The {@code PlainLedgers} are
 * databases with no label, which meet {@code CarelessEvents}.
 *
 * <p>A new feature adds a service that uses it, its events, and its promise.
 */
@NullMarked
package dev.muster.life;

import org.jspecify.annotations.NullMarked;
