/**
 * The form that creates or changes a service: its fields, what they show of a spec, what typed text does to a spec, and
 * the command that does the same.
 *
 * <p>May depend on {@code dev.muster.api} and the grammar of stack files. Pure. Start reading at
 * {@link dev.muster.manager.dashboard.form.ServiceForm}.
 */
@NullMarked
package dev.muster.manager.dashboard.form;

import org.jspecify.annotations.NullMarked;
