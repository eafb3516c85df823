/**
 * Runs the same commands on a real Docker Swarm and on Muster, and compares what happens to the tasks. Each file in
 * {@code differential} among the test resources is a {@link dev.muster.differential.Scenario}: commands, their results
 * on Docker Swarm as recorded by {@code deploy/record-swarm.sh}, and Muster's differences, each with its reason. Each
 * file in {@code differential/api} is a {@link dev.muster.differential.Conversation}: calls of Docker's API with Docker
 * Swarm's answers. {@code differences.md} beside them lists the answers in which Muster differs on purpose. The files in
 * {@code differential/engine} are {@link dev.muster.differential.EngineCases}: small Dockerfiles and containers. Start with
 * {@link dev.muster.differential.DifferentialIT}.
 */
@NullMarked
package dev.muster.differential;

import org.jspecify.annotations.NullMarked;
