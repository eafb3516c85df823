/**
 * Decides which authority signs for the cluster: {@link dev.muster.manager.security.trust.Signers} finds the holder of the
 * root's key, the cluster or an external CA, {@link dev.muster.manager.security.trust.RootUpdate} turns a user's request into
 * the start of a rotation, and {@link dev.muster.manager.security.trust.CfsslAuthority} speaks to external CAs.
 *
 * <p>May depend on {@code settings}, {@code dev.muster.api}, {@code dev.muster.pki}, {@code dev.muster.dial} and
 * Jackson. Start reading at {@code Signers}.
 */
@NullMarked
package dev.muster.manager.security.trust;

import org.jspecify.annotations.NullMarked;
