/** Identifies the dashboard's users: one-time login links, and the two halves of a session. */
@NullMarked
package dev.muster.manager.dashboard.session;

import org.jspecify.annotations.NullMarked;
