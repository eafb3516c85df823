/**
 * The leader's work for monitoring: {@link dev.muster.manager.monitoring.loop.DeployReconciler} records how deploys
 * have ended, and {@link dev.muster.manager.monitoring.loop.Notifier} reports problems and recoveries.
 */
@NullMarked
package dev.muster.manager.monitoring.loop;

import org.jspecify.annotations.NullMarked;
