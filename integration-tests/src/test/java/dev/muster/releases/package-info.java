/** Hooks, schedules, canaries, scaling, following and notifications on real hosts. */
@NullMarked
package dev.muster.releases;

import org.jspecify.annotations.NullMarked;
