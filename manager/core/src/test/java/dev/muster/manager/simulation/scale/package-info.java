/**
 * Measures the cost of a leader's work, and which part of it grows with the cluster: the real loops, dispatcher and
 * reducer in one thread, over a cluster of any size, with simulated agents. {@code deploy/bench.sh scale} runs it.
 *
 * <p>Start reading at {@link dev.muster.manager.simulation.scale.ScaleBench}, which says what is measured; {@link
 * dev.muster.manager.simulation.scale.MeasuredLeader} is the leader, {@link dev.muster.manager.simulation.scale.LargeCluster} what it
 * leads.
 */
@NullMarked
package dev.muster.manager.simulation.scale;

import org.jspecify.annotations.NullMarked;
