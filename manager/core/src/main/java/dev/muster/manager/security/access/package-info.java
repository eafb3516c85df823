/**
 * Decides which node may make which gRPC call: {@link dev.muster.manager.security.access.AccessRules} is the table.
 * {@link dev.muster.manager.security.access.AccessInterceptor} checks every call against it, and
 * {@link dev.muster.manager.security.access.AccessWatch} ends open streams whose caller has lost the permission.
 * {@link dev.muster.manager.security.access.AnonymousLimits} limits callers that have no certificate yet. Users' requests are
 * checked in {@code gate}.
 *
 * <p>May depend on {@code state}, {@code dev.muster.api}, {@code dev.muster.pki} and gRPC. Start reading at
 * {@code AccessRules}.
 */
@NullMarked
package dev.muster.manager.security.access;

import org.jspecify.annotations.NullMarked;
