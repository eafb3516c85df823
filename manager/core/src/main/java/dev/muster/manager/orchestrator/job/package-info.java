/**
 * Runs jobs: tasks that run to completion. {@link dev.muster.manager.orchestrator.job.ReplicatedJobReconciler} brings a
 * number of tasks to completion, a limited number at a time;
 * {@link dev.muster.manager.orchestrator.job.GlobalJobReconciler} runs one task on each node. Each update of a job is a
 * new iteration, which starts from nothing. If the job has a schedule,
 * {@link dev.muster.manager.orchestrator.job.ScheduleReconciler} begins its iterations instead.
 *
 * <p>May depend on {@code dev.muster.manager.state}, loop, schedules, placement rules and orchestrator.slot. Pure.
 * Start reading at {@link dev.muster.manager.orchestrator.job.JobSlot}.
 */
@NullMarked
package dev.muster.manager.orchestrator.job;

import org.jspecify.annotations.NullMarked;
