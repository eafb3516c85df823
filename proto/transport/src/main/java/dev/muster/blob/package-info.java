/** The blobs of shared images: how a node keeps them in files, and how they pass between nodes. */
@NullMarked
package dev.muster.blob;

import org.jspecify.annotations.NullMarked;
