/**
 * What managers, nodes and clients read from services and tasks: states, replicas, hooks, updates and the runs of jobs.
 * Pure. Start reading at {@link dev.muster.api.service.TaskStates}.
 */
@NullMarked
package dev.muster.api.service;

import org.jspecify.annotations.NullMarked;
