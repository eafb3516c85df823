/**
 * Waiting for a service to converge: {@link dev.muster.cli.progress.Convergence} is the pure part, which decides from
 * the daemon's reports what to show and whether the wait is over; {@link dev.muster.cli.progress.Progress} polls, draws
 * and waits. Start with {@code Progress}.
 */
@NullMarked
package dev.muster.cli.progress;

import org.jspecify.annotations.NullMarked;
