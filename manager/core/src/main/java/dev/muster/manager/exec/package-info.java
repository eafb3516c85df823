/**
 * Carries an order, such as a command to run in a container, to another node:
 * {@link dev.muster.manager.exec.ExecBroker} connects the caller with the target node. Before that, {@code control} has
 * checked the user and found the task.
 *
 * <p>May depend on {@code state}, {@code dev.muster.api}, {@code dev.muster.wire} and gRPC.
 */
@NullMarked
package dev.muster.manager.exec;

import org.jspecify.annotations.NullMarked;
