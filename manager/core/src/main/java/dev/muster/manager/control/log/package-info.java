/**
 * Reads and searches the logs of services.
 *
 * <p>Start reading at {@code Logs}.
 */
@NullMarked
package dev.muster.manager.control.log;

import org.jspecify.annotations.NullMarked;
