/**
 * Says what is wrong in the cluster: how bad, since when, why, and what fixes it. The dashboard, notifications, metrics
 * and the command all show this answer, and have none of their own. It decides by reasons, never by texts.
 *
 * <p>Pure, except for {@link dev.muster.manager.monitoring.health.HealthCache}. May depend on the state and the pure rules of what it
 * judges. Start reading at {@link dev.muster.manager.monitoring.health.Health}.
 */
@NullMarked
package dev.muster.manager.monitoring.health;

import org.jspecify.annotations.NullMarked;
