/**
 * Receives the archives that clients send, and provides the images that {@code ArchiveReader} finds in them. May
 * depend on {@code format} and {@code store}. Start reading at {@code ArchiveSource}.
 */
@NullMarked
package dev.muster.worker.image.archive;

import org.jspecify.annotations.NullMarked;
