/**
 * The metrics that daemons serve to Prometheus. Events are counted where they happen, with Micrometer:
 * {@link dev.muster.metrics.Histograms} has the buckets. Current values are computed at each scrape:
 * {@link dev.muster.metrics.Families} takes them under the exact names that other programs expect.
 *
 * <p>May depend on Micrometer only. Start reading at {@code Families}.
 */
@NullMarked
package dev.muster.metrics;

import org.jspecify.annotations.NullMarked;
