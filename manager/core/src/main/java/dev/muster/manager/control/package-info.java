/**
 * The cluster's control API: a method for every call in {@link dev.muster.api.ControlCalls}. Other managers ask for
 * logs only ({@link dev.muster.manager.control.log.LogsEndpoint}).
 *
 * <p>A call reads the state, checks the request, and puts all changes into one atomic change set
 * ({@link dev.muster.manager.control.request.Transactions}). Refusals are {@link dev.muster.manager.control.request.ControlFailure}s in
 * swarm's words. Features that this version lacks are refused explicitly, never ignored.
 *
 * <p>May depend on {@code state}, {@code dev.muster.api}, {@code dev.muster.rpc} and gRPC; never on its siblings, with
 * which it communicates only through the state. Images are resolved through
 * {@link dev.muster.manager.control.service.ImageResolver}, logs read through {@link dev.muster.manager.control.log.LogSource}, and
 * nodes called through {@link dev.muster.api.channel.NodeChannel}. Start reading at
 * {@link dev.muster.manager.control.Control}, then {@link dev.muster.manager.control.service.Services}.
 */
@NullMarked
package dev.muster.manager.control;

import org.jspecify.annotations.NullMarked;
