/**
 * The rules about the data in local volumes: which tasks it binds, where it is, and which copy is the newest. The scheduler,
 * the loops, the commands and the dashboard all ask here.
 *
 * <p>May depend on {@code state} and {@code service}. Pure. Start reading at {@link
 * dev.muster.manager.service.volume.VolumeState}.
 */
@NullMarked
package dev.muster.manager.service.volume;

import org.jspecify.annotations.NullMarked;
