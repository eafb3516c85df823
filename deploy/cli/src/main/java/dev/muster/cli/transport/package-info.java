/**
 * How the command talks to a daemon: HTTP/1.1 over a unix socket, TLS or ssh, depending on the
 * {@link dev.muster.cli.transport.DaemonAddress}. HTTP is implemented here because the command must start fast.
 *
 * <p>Commands use {@link dev.muster.cli.transport.Daemon}: for calls of the control services as protobuf, for log
 * streams in envelopes, and for JSON on the Docker-compatible routes. {@link dev.muster.cli.transport.HttpExchange} is
 * one request and its response on a connection: a {@link dev.muster.cli.transport.UnixChannel}, a {@code TlsConnection}
 * or an {@code SshConnection}. Depends only on {@code dev.muster.api}, {@code dev.muster.dial},
 * {@code dev.muster.rpc}, {@code console} and {@code json}.
 */
@NullMarked
package dev.muster.cli.transport;

import org.jspecify.annotations.NullMarked;
