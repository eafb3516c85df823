/**
 * The run from which the JVM makes the daemon's start-up cache ({@code musterd --make-cache}). It does a manager's usual
 * work in one process, without root or containerd, and with a cluster that it then throws away. The daemon itself never
 * uses this package.
 *
 * <p>Start reading at {@link dev.muster.node.training.TrainingMain}.
 */
@NullMarked
package dev.muster.node.training;

import org.jspecify.annotations.NullMarked;
