/**
 * What the forms of services and of volumes show beside their fields. Pure.
 *
 * May depend on {@code dashboard.form} and {@code dashboard.view}. Start reading at {@link
 * dev.muster.manager.dashboard.view.form.FormView}.
 */
@NullMarked
package dev.muster.manager.dashboard.view.form;

import org.jspecify.annotations.NullMarked;
