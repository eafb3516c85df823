/**
 * The production container runtime: containerd with crun or runc. {@code ContainerdDaemon} starts containerd or uses a
 * running one. {@code ContainerdClient} talks to it over its unix socket. {@code ContainerdRuntime} implements
 * {@code ContainerRuntime} with it.
 *
 * <p>Facts about containerd 1.6 are documented where the code depends on them. May depend on {@code runtime},
 * {@code runtime.oci}, {@code runtime.seccomp}, {@code device}, {@code kernel}, {@code mount}, {@code script},
 * {@code dev.muster.api.container}, the host checks of {@code dev.muster.net}, gRPC, Netty, Micrometer, and the
 * generated messages of {@code dev.muster.containerd}. Start reading at {@code ContainerdRuntime}.
 */
@NullMarked
package dev.muster.worker.runtime.containerd;

import org.jspecify.annotations.NullMarked;
