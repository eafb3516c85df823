/**
 * {@code muster migrate} against a real Docker Swarm on the same hosts. {@code MigrationIT} is the path without faults, and
 * {@code MigrationFaultsIT} interrupts each step. Docker's virtual addresses and its routing mesh need IPVS, so these tests do
 * without them, and {@code deploy/vm-test.sh} has the published ports.
 */
@NullMarked
package dev.muster.migration;

import org.jspecify.annotations.NullMarked;
