/**
 * Finds cosign's signatures of an image at its registry, and verifies them. May depend on {@code format} and {@code
 * registry}. Start reading at {@code ImageSignatures}.
 */
@NullMarked
package dev.muster.worker.image.signature;

import org.jspecify.annotations.NullMarked;
