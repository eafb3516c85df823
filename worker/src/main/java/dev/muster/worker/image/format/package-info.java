/**
 * The JSON documents of an image (indexes, manifests, configurations), and the choice of the image that suits a node's
 * platform. It does no I/O of its own. Start reading at {@code StoredImage}.
 */
@NullMarked
package dev.muster.worker.image.format;

import org.jspecify.annotations.NullMarked;
