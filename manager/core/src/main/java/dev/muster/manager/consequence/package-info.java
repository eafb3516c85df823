/**
 * Says what a change means for clients, data and tasks, by comparing the state before it with the state after it. All
 * of it is pure. See {@code manager/docs/consequences.md}.
 *
 * <p>May depend on {@code state}, {@code service}, {@code storage} and {@code text}. Start reading at {@link
 * dev.muster.manager.consequence.Consequences}.
 */
@NullMarked
package dev.muster.manager.consequence;

import org.jspecify.annotations.NullMarked;
