/** The pages of secrets and configs. Start at {@link PayloadsView}. */
@NullMarked
package dev.muster.manager.dashboard.view.payload;

import org.jspecify.annotations.NullMarked;
