/**
 * The rules for logs that agents and managers share: the settings of log drivers, which lines a search finds, and how
 * lines are ordered. Pure.
 *
 * <p>May depend on {@code dev.muster.api} and RE2/J. Start reading at {@link dev.muster.api.log.LogPattern}, then
 * {@link dev.muster.api.log.LogOrder}.
 */
@NullMarked
package dev.muster.api.log;

import org.jspecify.annotations.NullMarked;
