/**
 * The protocols of log servers: how lines are encoded for each, and the connections that carry them. Knows nothing
 * about log files. May depend on {@code dev.muster.api}, {@code dev.muster.dial}, {@code dev.muster.pki}, Netty and
 * Jackson.
 */
@NullMarked
package dev.muster.worker.log.ship;

import org.jspecify.annotations.NullMarked;
