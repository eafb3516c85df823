/**
 * The part of the Docker-compatible API that the daemon itself answers: the frame that every call has in common
 * (versions, headers, ping), and the calls that work without a cluster (version, info, init, join, leave). The manager
 * handles cluster objects, and the worker handles containers.
 *
 * <p>Start reading at {@link dev.muster.node.docker.VersionNegotiation}.
 */
@NullMarked
package dev.muster.node.docker;

import org.jspecify.annotations.NullMarked;
