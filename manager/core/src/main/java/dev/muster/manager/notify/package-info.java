/**
 * Reports failures and recoveries to the URL of {@code swarm update --notify}. A control loop puts messages into a
 * replicated queue, and {@link dev.muster.manager.notify.NotificationSender} delivers them.
 *
 * <p>May depend on the state, loop and the pure rules of what it watches. Start reading at
 * {@link dev.muster.manager.notify.NotifyReconciler}.
 */
@NullMarked
package dev.muster.manager.notify;

import org.jspecify.annotations.NullMarked;
