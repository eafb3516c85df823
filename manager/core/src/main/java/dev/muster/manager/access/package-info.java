/**
 * Decides which caller may make which call: {@link dev.muster.manager.access.AccessRules} is the whole table, for nodes
 * and for users. {@link dev.muster.manager.access.AccessInterceptor} checks every call between nodes against it,
 * {@link dev.muster.manager.gate.Gate} every request of a user, and
 * {@link dev.muster.manager.access.AccessWatch} ends open streams whose caller has lost the permission.
 * {@link dev.muster.manager.access.AnonymousLimits} limits callers that have no certificate yet.
 * {@link dev.muster.manager.gate.CallAudit} records refusals, and the calls that change nothing in the state.
 *
 * <p>May depend on {@code state}, {@code write}, the audit log of {@code control}, {@code dev.muster.api},
 * {@code dev.muster.http}, {@code dev.muster.pki} and gRPC. Start reading at {@code AccessRules}.
 */
@NullMarked
package dev.muster.manager.access;

import org.jspecify.annotations.NullMarked;
