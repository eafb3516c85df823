/**
 * The one gate for users' requests, whether they come from the command, Docker's API or the dashboard. It checks the
 * caller's role, runs the call, records it in the audit log, and hides what the caller may not see. Pages, which
 * are not made of calls, read the cluster through {@code Views}.
 *
 * <p>May depend on {@code control}, {@code difference}, {@code state}, {@code usage} and {@code write}. Start reading
 * at {@code Gate}.
 */
@NullMarked
package dev.muster.manager.control.gate;

import org.jspecify.annotations.NullMarked;
