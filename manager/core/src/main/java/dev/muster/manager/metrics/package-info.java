/**
 * The cluster's metrics for Prometheus. Only the leader computes them, from the {@code ClusterState}, at each scrape:
 * {@link dev.muster.manager.metrics.ClusterMetrics}, {@link dev.muster.manager.metrics.ServiceMetrics},
 * {@link dev.muster.manager.metrics.StorageMetrics}, and
 * {@link dev.muster.manager.metrics.SwarmMetrics} under swarm's
 * names. {@link dev.muster.manager.metrics.TaskWatch} counts events while this manager is the leader.
 * {@link dev.muster.manager.metrics.ScrapeTargets} lists the targets to scrape.
 *
 * <p>May depend on {@code state}, {@code loop}, {@code control.service}, {@code placement}, {@code scheduler},
 * {@code storage}, {@code dev.muster.metrics}, Micrometer and Jackson. Start reading at {@code ClusterMetrics}.
 */
@NullMarked
package dev.muster.manager.metrics;

import org.jspecify.annotations.NullMarked;
