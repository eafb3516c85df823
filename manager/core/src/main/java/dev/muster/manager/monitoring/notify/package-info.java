/**
 * The replicated queue of notifications, and the webhooks and mail servers of {@code swarm update --notify} that
 * receive them. May depend on {@code state}.
 */
@NullMarked
package dev.muster.manager.monitoring.notify;

import org.jspecify.annotations.NullMarked;
