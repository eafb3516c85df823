/**
 * The grammar of schedules, and how runs are recorded in a job. Pure; depends on nothing else in the manager. Start
 * reading at {@link dev.muster.manager.service.schedule.Schedule}.
 */
@NullMarked
package dev.muster.manager.service.schedule;

import org.jspecify.annotations.NullMarked;
