/**
 * The Prometheus metrics of a node's host and containers, read from the kernel at each scrape. Names and labels are
 * those of node-exporter ({@link dev.muster.worker.metrics.HostMetrics},
 * {@link dev.muster.worker.metrics.DeviceMetrics}) and of cAdvisor
 * ({@link dev.muster.worker.metrics.ContainerMetrics}), so that dashboards and alerts for them work.
 *
 * <p>May depend on {@code kernel}, {@code runtime}, {@code task} and {@code dev.muster.metrics}. Start reading at
 * {@code ContainerMetrics}.
 */
@NullMarked
package dev.muster.worker.metrics;

import org.jspecify.annotations.NullMarked;
