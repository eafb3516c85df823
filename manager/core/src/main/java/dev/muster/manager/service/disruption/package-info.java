/**
 * The limit on planned stops. {@link dev.muster.manager.service.disruption.Disruptions} says whether a healthy replica may
 * be stopped now, and if not, what it waits for. Drains, rebalancings, updates and moves of volumes all ask it.
 *
 * <p>May depend on {@code dev.muster.manager.state}, and the rules of placement and volumes. Pure. Start reading at
 * {@link dev.muster.manager.service.disruption.Disruptions}.
 */
@NullMarked
package dev.muster.manager.service.disruption;

import org.jspecify.annotations.NullMarked;
