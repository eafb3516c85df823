/**
 * Checks specs in isolation, with swarm's error messages. Managers apply the checks to every request, and
 * {@code stack config} applies them without a cluster. A check throws {@link dev.muster.api.check.SpecFailure}.
 *
 * <p>May depend on {@code dev.muster.api}, {@code container}, {@code template}, {@code gotemplate} and
 * {@code dev.muster.rpc}. Pure. Start reading at {@link dev.muster.api.check.StackSpecCheck}.
 */
@NullMarked
package dev.muster.api.check;

import org.jspecify.annotations.NullMarked;
