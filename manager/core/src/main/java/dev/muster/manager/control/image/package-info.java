/**
 * The calls about shared images. Their files are in {@link dev.muster.manager.image.shared}. Start reading at
 * {@link dev.muster.manager.control.image.ImageShares}.
 */
@NullMarked
package dev.muster.manager.control.image;

import org.jspecify.annotations.NullMarked;
