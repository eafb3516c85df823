/**
 * Chooses the number of replicas of services with the label {@code muster.autoscale}. It runs by the clock, and costs
 * nothing when the state changes.
 *
 * <p>May depend on the state, loop and usage. Start reading at {@code AutoscaleRule}.
 */
@NullMarked
package dev.muster.manager.orchestrator.autoscale;

import org.jspecify.annotations.NullMarked;
