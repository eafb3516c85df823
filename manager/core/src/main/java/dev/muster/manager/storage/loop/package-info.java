/**
 * Takes cluster volumes from their creation to their deletion, and attaches them to the nodes of their tasks. Pure: nodes
 * call the drivers, and get those calls as assignments.
 *
 * <p>May depend on {@code state}, {@code loop} and {@code placement}. Start reading at
 * {@link dev.muster.manager.storage.loop.CsiReconciler}.
 */
@NullMarked
package dev.muster.manager.storage.loop;

import org.jspecify.annotations.NullMarked;
