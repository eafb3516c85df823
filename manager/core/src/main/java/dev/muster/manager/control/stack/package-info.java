/**
 * Deploys and removes stacks, each as one change.
 *
 * <p>Start reading at {@code Stacks}.
 */
@NullMarked
package dev.muster.manager.control.stack;

import org.jspecify.annotations.NullMarked;
