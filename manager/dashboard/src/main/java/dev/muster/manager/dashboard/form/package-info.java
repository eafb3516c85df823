/**
 * The forms of a service and of a volume: their fields, what they show of a spec, what typed text does to a spec, and
 * the command and the lines of a stack file that do the same. The fields of labels come from their declarations.
 *
 * <p>May depend on {@code dev.muster.api} and on stack-spec. Pure. Start reading at
 * {@link dev.muster.manager.dashboard.form.ServiceForm}.
 */
@NullMarked
package dev.muster.manager.dashboard.form;

import org.jspecify.annotations.NullMarked;
