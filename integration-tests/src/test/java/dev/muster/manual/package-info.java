/**
 * Checks the examples of the manual and of the README against the real loader of stack files and the real flags of the
 * command, without a cluster. Start at {@code ExamplesTest}.
 */
@NullMarked
package dev.muster.manual;

import org.jspecify.annotations.NullMarked;
