/**
 * Signing in with a name and a password: password hashing ({@link dev.muster.manager.security.login.Passwords}), and delays
 * after failed logins ({@link dev.muster.manager.security.login.LoginDelays}). The users are stored in the cluster's state.
 *
 * <p>May depend on {@code dev.muster.api} and Bouncy Castle. Start reading at {@link dev.muster.manager.security.login.SignIn}.
 */
@NullMarked
package dev.muster.manager.security.login;

import org.jspecify.annotations.NullMarked;
