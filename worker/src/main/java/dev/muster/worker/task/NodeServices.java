package dev.muster.worker.task;

import dev.muster.worker.address.FloatingAddresses;
import dev.muster.worker.check.NodeChecks;
import dev.muster.worker.csi.CsiNode;
import dev.muster.worker.event.HostEvents;
import dev.muster.worker.guard.Guards;
import dev.muster.worker.health.HealthMonitor;
import dev.muster.worker.image.ImageService;
import dev.muster.worker.journal.Journal;
import dev.muster.worker.log.ContainerLogs;
import dev.muster.worker.mount.UserNamespace;
import dev.muster.worker.route.RouteProxy;
import dev.muster.worker.runtime.ContainerRuntime;
import dev.muster.worker.secret.SecretMounts;
import dev.muster.worker.volume.LocalVolumes;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * The services that tasks need on this node. All are thread-safe, and are closed by their creator.
 *
 * @param allowsPrivileged whether the operator lets containers be privileged or use host devices
 * @param users the namespace of the containers' users; empty: they are those of the host
 * @param resolvConf the host's file, for tasks in the host's network
 * @param socket where the daemon serves its API
 * @param nanoClock monotonic
 * @param startTimes records how long tasks take to start
 */
public record NodeServices(
        NodeFacts facts,
        boolean allowsPrivileged,
        Optional<UserNamespace> users,
        ContainerDefaults defaults,
        ContainerRuntime runtime,
        ImageService images,
        ContainerLogs logs,
        TaskNetworks networks,
        RouteProxy proxy,
        FloatingAddresses addresses,
        SecretMounts secrets,
        LocalVolumes volumes,
        CsiNode csi,
        HealthMonitor health,
        Guards guards,
        NodeChecks checks,
        TaskDirectories directories,
        Journal journal,
        CpuGate gate,
        Path resolvConf,
        Path socket,
        InstantSource clock,
        LongSupplier nanoClock,
        StartTimes startTimes,
        HostEvents events) {}
