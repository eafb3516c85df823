/**
 * A small cluster on one thread for tests of the loops: the real loops, reducer and drivers, a log in memory, a clock that
 * jumps from event to event, and simulated agents. Everything random comes from one seed. Start reading at
 * {@link dev.muster.manager.simulation.Simulation}. Whole clusters under faults are in {@code faults}, and the benchmark is in
 * {@code scale}. All of them use {@link dev.muster.manager.simulation.SimulatedAgent} and
 * {@link dev.muster.manager.simulation.SimulatedTerm}.
 */
@NullMarked
package dev.muster.manager.simulation;

import org.jspecify.annotations.NullMarked;
