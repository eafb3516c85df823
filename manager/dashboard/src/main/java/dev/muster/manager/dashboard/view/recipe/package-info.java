/** The recipes that "New stack" offers, and their pages. Start at {@link Recipe}. */
@NullMarked
package dev.muster.manager.dashboard.view.recipe;

import org.jspecify.annotations.NullMarked;
