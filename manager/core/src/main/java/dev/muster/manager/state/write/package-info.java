/**
 * Writes the changes that are requested from outside the loops: read, decide, propose, and retry if another change came
 * first. Used by the code that serves users and agents (control, dispatcher, ca).
 *
 * <p>May depend on {@code state}, {@code difference} and {@code dev.muster.pki}. Start reading at
 * {@link dev.muster.manager.state.write.Writer}.
 */
@NullMarked
package dev.muster.manager.state.write;

import org.jspecify.annotations.NullMarked;
