/**
 * The dashboard: pages for operators, served by every manager from its own state. {@code view} turns the state into the
 * data of a page, templates in {@code src/main/jte} turn that into HTML, {@code session} identifies the user. Pages
 * get the state from the manager's gate, and forms make their calls through it.
 *
 * <p>Start reading at {@code Dashboard}.
 */
@NullMarked
package dev.muster.manager.dashboard;

import org.jspecify.annotations.NullMarked;
