/**
 * Tables of tasks, which services, nodes and stacks have in common: {@link dev.muster.cli.task.TaskTable}.
 */
@NullMarked
package dev.muster.cli.task;

import org.jspecify.annotations.NullMarked;
