package dev.muster.docker.container;

import dev.muster.api.ContainerSpec;
import dev.muster.api.Mount;
import dev.muster.api.StandaloneSpec;
import dev.muster.api.log.LogSettings;
import dev.muster.worker.container.StandaloneChanges;
import dev.muster.worker.container.TaskContainer;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The settings with which a container runs, as the spec of a stand-alone container, also if it belongs to a service. Pure. */
final class EffectiveSpec {
    private static final String SHARED_MEMORY = "/dev/shm";

    /** The size of the shared memory, unless something else is mounted in its place. */
    private static final long SHARED_MEMORY_BYTES = 64L << 20;

    private EffectiveSpec() {}

    /** For {@code Config}: the image's settings take the place of those that are not set. */
    static StandaloneSpec config(TaskContainer container) {
        var given = container.spec();
        var spec = given.toBuilder().clearLabels().putAllLabels(container.labels());
        var volumes = new TreeSet<>(binds(container, false));
        container.image().map(found -> found.config()).ifPresent(image -> {
            volumes.addAll(image.volumes());
            spec.setUser(given.getUser().isEmpty() ? image.user() : given.getUser())
                    .setDir(given.getDir().isEmpty() ? image.workingDir() : given.getDir());
            // The variables that each start adds, such as HOSTNAME, are left out.
            var names = given.getEnvList().stream().map(EffectiveSpec::name).collect(Collectors.toSet());
            image.env().stream()
                    .filter(variable -> !names.contains(name(variable)))
                    .forEach(spec::addEnv);
            if (given.getCommandCount() == 0) {
                spec.addAllCommand(image.entrypoint()).addAllArgs(given.getArgsCount() == 0 ? image.cmd() : List.of());
            }
        });
        if (given.getHealthcheck().getTestCount() == 0) {
            spec.clearHealthcheck();
        }
        var own = container.own().toBuilder().setContainer(spec).clearBinds().clearExposedPorts();
        own.addAllExposedPorts(SummaryJson.exposed(container));
        return own.addAllBinds(volumes).build();
    }

    private static String name(String variable) {
        return variable.split("=", 2)[0];
    }

    /** For {@code HostConfig}: limits, privileges, mounts and logging. */
    static StandaloneSpec hostConfig(TaskContainer container) {
        var spec = container.spec();
        var own = container.own().toBuilder()
                .setContainer(spec.toBuilder()
                        .clearMounts()
                        .addAllMounts(mounts(container))
                        .clearHosts())
                .clearBinds()
                .addAllBinds(binds(container, true))
                .setLogDriver(container.logDriver().toBuilder().setName(LogSettings.name(container.logDriver())))
                .setLimits(container.limits().toBuilder()
                        .setPidsLimit(Math.max(0, container.limits().getPidsLimit())))
                .setShmSize(sharedMemory(spec));
        for (String line : spec.getHostsList()) {
            var words = List.of(line.strip().split("\\s+"));
            words.stream().skip(1).forEach(name -> own.getContainerBuilder().addHosts(words.getFirst() + " " + name));
        }
        var kernel = own.getKernelBuilder();
        kernel.setIpcMode(kernel.getIpcMode().isEmpty() ? "private" : kernel.getIpcMode())
                .setCgroupnsMode(kernel.getCgroupnsMode().isEmpty() ? "private" : kernel.getCgroupnsMode());
        if (own.getRestart().getName().isEmpty()) {
            own.getRestartBuilder().setName("no");
        }
        if (container.standalone().isEmpty() && spec.getPrivileges().getNoNewPrivileges()) {
            own.addSecurityOpt("no-new-privileges");
        }
        if (container.standalone().isEmpty() && spec.getPrivileges().getApparmorDisabled()) {
            own.addSecurityOpt("apparmor=unconfined");
        }
        return own.build();
    }

    static String networkMode(TaskContainer container) {
        return container.standalone().map(StandaloneChanges::networkMode).orElse("default");
    }

    /** A bind without a source is an anonymous volume. */
    private static List<String> binds(TaskContainer container, boolean withSource) {
        return container.own().getBindsList().stream()
                .filter(bind -> bind.contains(":") == withSource)
                .toList();
    }

    /** The mounts that were given in the long form. The container's spec has them first, with templates expanded. */
    private static List<Mount> mounts(TaskContainer container) {
        var given = container.standalone().isPresent()
                ? container.own().getContainer()
                : container.service().getContainer();
        return container.spec().getMountsList().stream()
                .limit(given.getMountsCount())
                .map(mount ->
                        mount.toBuilder().clearConsistency().clearImageSubpath().build())
                .toList();
    }

    private static long sharedMemory(ContainerSpec spec) {
        return spec.getMountsList().stream()
                .filter(mount -> mount.getTarget().equals(SHARED_MEMORY))
                .map(mount -> mount.getTmpfs().getSizeBytes())
                .findFirst()
                .orElse(SHARED_MEMORY_BYTES);
    }
}
