/**
 * Real managers with thousands of simulated agents. The agents speak the real protocol over TLS, each with a certificate,
 * an address and a connection of its own, and run no containers. Start at {@code FleetBench} and {@code Fleet}.
 */
@NullMarked
package dev.muster.bench.fleet;

import org.jspecify.annotations.NullMarked;
