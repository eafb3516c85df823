/** The logs page, its search, and the colours of log lines. Start at {@link LogsView}. */
@NullMarked
package dev.muster.manager.dashboard.view.logs;

import org.jspecify.annotations.NullMarked;
