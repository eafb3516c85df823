/** A task's page, and tasks as other pages show them. Start at {@link TaskView}. */
@NullMarked
package dev.muster.manager.dashboard.view.task;

import org.jspecify.annotations.NullMarked;
