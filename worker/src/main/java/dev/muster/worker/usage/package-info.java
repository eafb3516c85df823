/**
 * The resource usage of this node and its containers, which heartbeats report to managers.
 * {@link dev.muster.worker.usage.UsageMeter} measures it. {@link dev.muster.worker.usage.UsageReport} reports it and
 * leaves out unchanged values.
 *
 * <p>May depend on {@code kernel} and {@code runtime}. Start reading at {@code UsageMeter}.
 */
@NullMarked
package dev.muster.worker.usage;

import org.jspecify.annotations.NullMarked;
