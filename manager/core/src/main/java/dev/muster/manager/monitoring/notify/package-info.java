/**
 * Reports problems and recoveries to the URL of {@code swarm update --notify}. Messages wait in a replicated queue.
 *
 * <p>May depend on the state, loop and health. Start reading at {@link dev.muster.manager.monitoring.notify.Notifier}.
 */
@NullMarked
package dev.muster.manager.monitoring.notify;

import org.jspecify.annotations.NullMarked;
