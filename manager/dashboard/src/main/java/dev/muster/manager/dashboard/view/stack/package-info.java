/** The list of stacks, and a stack's page. Start at {@link StackView}. */
@NullMarked
package dev.muster.manager.dashboard.view.stack;

import org.jspecify.annotations.NullMarked;
