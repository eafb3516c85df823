/**
 * Compiles an OCI spec's seccomp profile into the kernel's filter format, for OCI runtimes that accept compiled
 * filters. May depend on {@code runtime} and Jackson. Start reading at {@code SeccompFilters}.
 */
@NullMarked
package dev.muster.worker.runtime.seccomp;

import org.jspecify.annotations.NullMarked;
