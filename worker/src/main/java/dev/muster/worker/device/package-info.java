/**
 * The devices that this node's CDI files describe (Container Device Interface), such as GPUs. {@code CdiFile} parses one
 * file, {@code DeviceCatalog} decides which devices are offered, and {@code CdiDirectories} reads the host. The runtime
 * applies the resulting {@code DeviceEdits}. There is no code for any vendor.
 *
 * <p>May depend on {@code dev.muster.api} and Jackson. Start reading at {@code CdiDirectories}.
 */
@NullMarked
package dev.muster.worker.device;

import org.jspecify.annotations.NullMarked;
