/**
 * Reads the kernel's small files in {@code /proc} and {@code /sys}, including those of cgroups in both versions.
 *
 * Depends on nothing else of the worker. Start reading at {@code Cgroup}.
 */
@NullMarked
package dev.muster.worker.kernel;

import org.jspecify.annotations.NullMarked;
