/**
 * The replicated queue of notifications, and the webhook of {@code swarm update --notify} that receives them. May
 * depend on {@code state}.
 */
@NullMarked
package dev.muster.manager.monitoring.notify;

import org.jspecify.annotations.NullMarked;
