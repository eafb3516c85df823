/**
 * Receives the archives that clients send, and finds the images in them. May depend on {@code format} and {@code
 * store}. Start reading at {@code Upload}.
 */
@NullMarked
package dev.muster.worker.image.archive;

import org.jspecify.annotations.NullMarked;
