/**
 * Deploys and removes stacks, each as one change.
 *
 * <p>May depend on {@code control.request}, {@code control.service}, {@code control.network}, {@code control.payload},
 * {@code state}, {@code placement}, {@code revision}, {@code difference}, {@code dev.muster.stack} and
 * {@code dev.muster.rpc}. Start reading at {@code Stacks}.
 */
@NullMarked
package dev.muster.manager.control.stack;

import org.jspecify.annotations.NullMarked;
