/**
 * Moves services from a Docker Swarm on the same hosts, and back. {@link dev.muster.manager.control.migration.MigrationPlans} plans
 * and begins a move, and the leader takes its steps with {@link dev.muster.manager.control.migration.MigrationSteps}.
 * Only nodes talk to Docker. Uses the checks of the other calls. See {@code manager/docs/migration.md}.
 */
@NullMarked
package dev.muster.manager.control.migration;

import org.jspecify.annotations.NullMarked;
