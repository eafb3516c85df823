/**
 * Reads and searches the logs of services.
 *
 * <p>May depend on {@code control.request}, {@code dev.muster.api.log}, {@code dev.muster.rpc} and gRPC. Start reading
 * at {@code Logs}.
 */
@NullMarked
package dev.muster.manager.control.log;

import org.jspecify.annotations.NullMarked;
