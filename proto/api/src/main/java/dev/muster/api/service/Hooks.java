package dev.muster.api.service;

import dev.muster.api.ContainerSpec;
import dev.muster.api.Durations;
import dev.muster.api.HealthConfig;
import dev.muster.api.Hook;
import dev.muster.api.HookSpec;
import dev.muster.api.NetworkAttachmentConfig;
import dev.muster.api.PreStartStatus;
import dev.muster.api.Service;
import dev.muster.api.ServiceRevision;
import dev.muster.api.ServiceSpec;
import dev.muster.api.Task;
import dev.muster.api.image.ImageReference;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.stream.Stream;

/** What managers, nodes and clients read from the hooks of a service. Pure. */
public final class Hooks {
    public static final String PRE_START = "pre_start";
    public static final String POST_START = "post_start";
    public static final String PRE_STOP = "pre_stop";

    /** The names that stack files use, which are also those of the fields of {@link HookSpec}. */
    public static final List<String> NAMES = List.of(PRE_START, POST_START, PRE_STOP);

    public static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(10);

    private Hooks() {}

    public static HookSpec of(ServiceSpec spec) {
        return spec.getTask().getContainer().getHooks();
    }

    /** The steps of one of the {@link #NAMES}. */
    public static List<Hook> steps(HookSpec hooks, String name) {
        return switch (name) {
            case PRE_START -> hooks.getPreStartList();
            case POST_START -> hooks.getPostStartList();
            case PRE_STOP -> hooks.getPreStopList();
            default -> throw new IllegalArgumentException("not a hook: " + name);
        };
    }

    public static Stream<Hook> all(HookSpec hooks) {
        return NAMES.stream().flatMap(name -> steps(hooks, name).stream());
    }

    /** Sets the steps of each hook, by its name. Without any, the spec equals one that never had hooks. */
    public static void set(ContainerSpec.Builder container, Function<String, List<Hook>> steps) {
        var hooks = HookSpec.newBuilder()
                .addAllPreStart(steps.apply(PRE_START))
                .addAllPostStart(steps.apply(POST_START))
                .addAllPreStop(steps.apply(PRE_STOP))
                .build();
        var _ = hooks.equals(HookSpec.getDefaultInstance()) ? container.clearHooks() : container.setHooks(hooks);
    }

    /** Restores the hooks that clients such as Docker's drop. Hooks that are present and empty remove them. */
    public static ServiceSpec keeping(ServiceSpec before, ServiceSpec sent) {
        var hooks = of(sent.getTask().getContainer().hasHooks() ? sent : before);
        var kept = sent.toBuilder();
        set(kept.getTaskBuilder().getContainerBuilder(), name -> steps(hooks, name));
        return kept.build();
    }

    public static Duration timeout(Hook step) {
        return Durations.positive(step.getTimeout(), DEFAULT_TIMEOUT);
    }

    /** A step as users read it. It never has the command, which may have a password. */
    public static String describe(HookSpec hooks, String name, int index) {
        return steps(hooks, name).size() == 1 ? name : name + " step " + (index + 1);
    }

    /** The index of the next pre_start step that runs once. */
    public static OptionalInt nextOnce(HookSpec hooks, int from) {
        return next(hooks, from, false);
    }

    /** The index of the next pre_start step that runs before each task. */
    public static OptionalInt nextPerReplica(HookSpec hooks, int from) {
        return next(hooks, from, true);
    }

    private static OptionalInt next(HookSpec hooks, int from, boolean perReplica) {
        for (int index = from; index < hooks.getPreStartCount(); index++) {
            if (hooks.getPreStart(index).getPerReplica() == perReplica) {
                return OptionalInt.of(index);
            }
        }
        return OptionalInt.empty();
    }

    /** Whether the nodes of the replicas have steps to run. */
    public static boolean anyPerTask(HookSpec hooks) {
        return hooks.getPostStartCount() > 0
                || hooks.getPreStopCount() > 0
                || nextPerReplica(hooks, 0).isPresent();
    }

    public static boolean isPreStart(Task task) {
        return task.getPurpose() == Task.Purpose.PRE_START;
    }

    public static boolean hasFailed(Service service) {
        return service.getPreStart().getState() == PreStartStatus.State.FAILED;
    }

    /** Whether the service's new tasks have to wait for pre_start. */
    public static boolean isUnfinished(Service service) {
        return service.getPreStart().getState() == PreStartStatus.State.DUE || hasFailed(service);
    }

    /** What the task runs: its revision, or the step of it for which it was created. */
    public static ServiceRevision runBy(Task task, ServiceRevision revision) {
        return isPreStart(task) ? ofStep(revision, task.getHookStep()) : revision;
    }

    /** The revision as a pre_start step runs it. It claims nothing that the old tasks hold, since they stay meanwhile. */
    public static ServiceRevision ofStep(ServiceRevision revision, int index) {
        var container = revision.getTask().getContainer();
        var step = revision.toBuilder().clearEndpoint().clearRoutePorts();
        var task = step.getTaskBuilder()
                .setContainer(container(container, container.getHooks().getPreStart(index)));
        task.getResourcesBuilder().clearReservations();
        task.getPlacementBuilder().clearMaxReplicas();
        task.getNetworksBuilderList().forEach(NetworkAttachmentConfig.Builder::clearAliases);
        return step.build();
    }

    private static ContainerSpec container(ContainerSpec service, Hook step) {
        var container = service.toBuilder()
                .clearHooks()
                .clearOpenStdin()
                .clearArgs()
                .addAllArgs(step.getCommandList())
                .addAllEnv(step.getEnvList())
                .setPrivileged(service.getPrivileged() || step.getPrivileged())
                .setHealthcheck(HealthConfig.newBuilder().addTest("NONE"));
        if (!step.getImage().isEmpty()) {
            // These name things in the service's image.
            container
                    .setImage(step.getImage())
                    .clearCommand()
                    .clearUser()
                    .clearGroups()
                    .clearDir();
            if (!ImageReference.registryOf(step.getImage()).equals(ImageReference.registryOf(service.getImage()))) {
                container.clearPull();
            }
        }
        if (!step.getUser().isEmpty()) {
            container.setUser(step.getUser());
        }
        if (!step.getDir().isEmpty()) {
            container.setDir(step.getDir());
        }
        return container.build();
    }
}
