/**
 * The calls that a node carries out: commands in containers, requests for containers, volumes, clean-ups, port checks.
 *
 * <p>Start reading at {@code Execs}.
 */
@NullMarked
package dev.muster.manager.control.container;

import org.jspecify.annotations.NullMarked;
