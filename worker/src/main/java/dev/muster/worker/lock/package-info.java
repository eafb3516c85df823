/**
 * The lock with which the worker's threads share state and wait for its changes: see
 * {@link dev.muster.worker.lock.StateLock}. Depends on nothing else in the worker.
 */
@NullMarked
package dev.muster.worker.lock;

import org.jspecify.annotations.NullMarked;
