/**
 * The formats of images that the command, the manager and the worker share: media types, and the archives that {@code
 * docker save} and builders write. Depends on {@code api}, {@code host} and {@code tar} only. Start reading at {@code
 * ArchiveReader}.
 */
@NullMarked
package dev.muster.oci;

import org.jspecify.annotations.NullMarked;
