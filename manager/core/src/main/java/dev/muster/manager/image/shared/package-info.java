/**
 * The files of shared images on one manager: uploads, copies from other managers, and removal. Managers agree through
 * the state alone: each copies what the state lists, and reports there whether it has it.
 *
 * <p>May depend on {@code state}, {@code write}, {@code loop} and {@code dev.muster.blob}. Start reading at
 * {@link dev.muster.manager.image.shared.ImageStore}.
 */
@NullMarked
package dev.muster.manager.image.shared;

import org.jspecify.annotations.NullMarked;
