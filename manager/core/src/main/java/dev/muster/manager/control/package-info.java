/**
 * The cluster's control API: a method for every call in {@link dev.muster.api.call.ControlCalls}, in a package for each
 * subject. Users reach it through {@code gate}.
 *
 * <p>A call reads the state, checks the request, and puts all changes into one atomic change set ({@code
 * Transactions}). Refusals are {@code ControlFailure}s in swarm's words. Features that this version lacks are refused
 * explicitly, never ignored.
 *
 * <p>It shares rules with the loops ({@code placement}, {@code revision}, {@code dependency}, {@code settings}), but
 * never calls a loop: they meet in the state. Registries, logs and nodes are behind interfaces. Start reading at {@code
 * Control}, then at {@code service.Services}.
 */
@NullMarked
package dev.muster.manager.control;

import org.jspecify.annotations.NullMarked;
