/** The grammar of schedules. Pure; depends on nothing else in the manager. */
@NullMarked
package dev.muster.manager.schedule;

import org.jspecify.annotations.NullMarked;
