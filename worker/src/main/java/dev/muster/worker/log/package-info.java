/**
 * The output of containers. A small shell script, which the container's shim starts and which outlives the daemon,
 * writes a container's two streams to spool files. {@code LogSpool} follows the spool, timestamps each line, writes
 * rotated JSON files in Docker's format, and frees the spool. {@code LogReader} reads these files, and a
 * {@code Forwarder} sends them to a log server.
 *
 * <p>Why: a container must neither stall nor lose a line while the daemon is down, and its disk use must stay bounded.
 * May depend on {@code dev.muster.api}, {@code dev.muster.api.log}, {@code lock}, {@code script}, {@code ship},
 * Micrometer and Jackson. Start reading at {@code ContainerLogs}, then {@code LogSpool}.
 */
@NullMarked
package dev.muster.worker.log;

import org.jspecify.annotations.NullMarked;
