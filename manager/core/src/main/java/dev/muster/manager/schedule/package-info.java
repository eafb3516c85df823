/**
 * The grammar of schedules, and how runs are recorded in a job. Pure; depends on nothing else in the manager. Start
 * reading at {@link dev.muster.manager.schedule.Schedule}.
 */
@NullMarked
package dev.muster.manager.schedule;

import org.jspecify.annotations.NullMarked;
