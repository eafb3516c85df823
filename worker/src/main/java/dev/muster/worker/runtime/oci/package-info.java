/**
 * Writes OCI runtime specs: a pure function from a {@link dev.muster.worker.runtime.ContainerPlan} and what is known of
 * the host to the JSON that runc reads, with the same result for the same input. Containers get the same defaults as in
 * Docker: capabilities, seccomp profile, masked paths, mounts, devices.
 *
 * <p>May depend on {@code runtime}'s records, {@code runtime.seccomp}, {@code device}'s edits,
 * {@code dev.muster.api.container} and Jackson; reads no file except its own seccomp profile. Start reading at
 * {@code OciSpec}.
 */
@NullMarked
package dev.muster.worker.runtime.oci;

import org.jspecify.annotations.NullMarked;
