/**
 * The names of images and registries, and the rules for their signatures. Pure. Start reading at
 * {@link dev.muster.api.image.ImageReference}.
 */
@NullMarked
package dev.muster.api.image;

import org.jspecify.annotations.NullMarked;
