/**
 * The images of this node. {@code ContainerdImages} provides them to tasks; {@code UserImages} lets users list, pull,
 * load, save, import, push and remove them. May depend on all other parts of {@code image}. Start reading at {@code
 * ContainerdImages}.
 */
@NullMarked
package dev.muster.worker.image.local;

import org.jspecify.annotations.NullMarked;
