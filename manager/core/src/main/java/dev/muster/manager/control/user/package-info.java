/**
 * The calls for users, client certificates and the audit log.
 *
 * <p>May depend on {@code control.request}, {@code state}, {@code write}, {@code login}, {@code trust},
 * {@code dev.muster.pki}, {@code dev.muster.http} and {@code dev.muster.rpc}. Start reading at {@code Users}.
 */
@NullMarked
package dev.muster.manager.control.user;

import org.jspecify.annotations.NullMarked;
