/**
 * The one gate for users' requests, whether they come from the command, Docker's API or the dashboard. It checks the
 * caller's role, runs the call, records it in the audit log, and hides what the caller may not see.
 *
 * <p>May depend on {@code control}, {@code difference}, {@code state} and {@code write}. Start reading at {@code Gate}.
 */
@NullMarked
package dev.muster.manager.gate;

import org.jspecify.annotations.NullMarked;
