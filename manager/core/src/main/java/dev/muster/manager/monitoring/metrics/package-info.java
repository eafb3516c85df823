/**
 * The cluster's metrics for Prometheus. Only the leader computes them, from the {@code ClusterState}, at each scrape:
 * {@link dev.muster.manager.monitoring.metrics.ClusterMetrics}, {@link dev.muster.manager.monitoring.metrics.ServiceMetrics},
 * {@link dev.muster.manager.monitoring.metrics.StorageMetrics}, and
 * {@link dev.muster.manager.monitoring.metrics.SwarmMetrics} under swarm's
 * names. {@link dev.muster.manager.monitoring.metrics.TaskWatch} counts events while this manager is the leader.
 * {@link dev.muster.manager.monitoring.metrics.ScrapeTargets} lists the targets to scrape.
 *
 * <p>May depend on {@code state}, {@code loop}, {@code control.service}, {@code placement}, {@code scheduler},
 * {@code storage}, {@code dev.muster.metrics}, Micrometer and Jackson. Start reading at {@code ClusterMetrics}.
 */
@NullMarked
package dev.muster.manager.monitoring.metrics;

import org.jspecify.annotations.NullMarked;
