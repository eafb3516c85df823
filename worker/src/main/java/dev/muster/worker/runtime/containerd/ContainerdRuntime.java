package dev.muster.worker.runtime.containerd;

import dev.muster.api.ContainerSpec;
import dev.muster.api.Timestamps;
import dev.muster.api.container.Signals;
import dev.muster.containerd.containers.Container;
import dev.muster.containerd.tasks.Process;
import dev.muster.containerd.tasks.Status;
import dev.muster.containerd.types.Mount;
import dev.muster.worker.device.CdiDirectories;
import dev.muster.worker.runtime.ContainerDisk;
import dev.muster.worker.runtime.ContainerExit;
import dev.muster.worker.runtime.ContainerPlan;
import dev.muster.worker.runtime.ContainerRuntime;
import dev.muster.worker.runtime.ContainerStats;
import dev.muster.worker.runtime.ContainerSummary;
import dev.muster.worker.runtime.ContainerSummary.Phase;
import dev.muster.worker.runtime.ExecCommand;
import dev.muster.worker.runtime.ExecPlan;
import dev.muster.worker.runtime.ExecResult;
import dev.muster.worker.runtime.ImageHandle;
import dev.muster.worker.runtime.RunningCommand;
import dev.muster.worker.runtime.RuntimeFailure;
import dev.muster.worker.runtime.RuntimeFailure.Kind;
import dev.muster.worker.runtime.oci.ContainerUser;
import dev.muster.worker.runtime.oci.HostFeatures;
import dev.muster.worker.runtime.oci.OciSpec;
import dev.muster.worker.runtime.seccomp.SeccompFilters;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.LongSupplier;

/**
 * Runs containers with containerd 1.6 and an {@link OciRuntime}. Keeps no state of its own about containers: containerd
 * has it all, so another instance, in another process, continues where this one ended.
 *
 * <p>Thread safe.
 */
public final class ContainerdRuntime implements ContainerRuntime {

    private static final String CHECK_ID = "start-check";

    private static final Duration KILL_LIMIT = Duration.ofSeconds(30);

    private final ContainerdClient client;
    private final ContainerRecords records;
    private final ContainerCgroups cgroups;
    private final ContainerTasks tasks;
    private final ExitEvents exits;
    private final HostFeatures host;
    private final RuncOptions runcOptions;
    private final CdiDirectories cdi;
    private final Optional<SeccompFilters> seccompFilters;
    private final MemoryProtection protection;
    private final ImageRoots roots;
    private final ImageUsers users = new ImageUsers();
    private final CommandRunner commands;
    private final Pauses pauses;
    private final ContainerDisks disks;
    private final InputPipes inputs;
    private final LongSupplier nanos;
    private final RuntimeMetrics metrics;
    private final boolean external;

    /**
     * @param client closed with this object
     * @param nanos a monotonic clock
     */
    public ContainerdRuntime(
            ContainerdClient client,
            ContainerdConfig config,
            OciRuntime ociRuntime,
            CdiDirectories cdi,
            InstantSource clock,
            LongSupplier nanos,
            Random random,
            MeterRegistry meters) {
        this.client = client;
        this.cdi = cdi;
        this.external = config.address().isPresent();
        this.host = HostProbe.read(config.containersCgroup(), config.initBinary(), AppArmor.load());
        this.protection = new MemoryProtection(CgroupFiles.directory(config.containersCgroup()));
        this.runcOptions = RuncOptions.prepare(config, ociRuntime);
        this.seccompFilters = ociRuntime.takesFilters() ? Optional.of(new SeccompFilters()) : Optional.empty();
        this.records = new ContainerRecords(client);
        this.cgroups = new ContainerCgroups(records, host);
        this.tasks = new ContainerTasks(client);
        this.exits = new ExitEvents(client, tasks, nanos);
        this.roots = new ImageRoots(config.runDir().resolve("image-roots"));
        this.commands =
                new CommandRunner(client, exits, cgroups, config.runDir().resolve("exec"), nanos, random);
        this.pauses = new Pauses(tasks, commands.commandStarts, config);
        this.disks = new ContainerDisks(client, clock);
        this.inputs = new InputPipes(InputPipes.directory(config));
        this.nanos = nanos;
        this.metrics = new RuntimeMetrics(meters);
    }

    @Override
    public void create(ContainerPlan plan) {
        metrics.creations.record(() -> createOrReplace(plan));
    }

    private void createOrReplace(ContainerPlan plan) {
        try {
            createOnce(plan);
        } catch (RuntimeFailure e) {
            if (e.kind() != Kind.ALREADY_EXISTS) {
                throw e;
            }
            if (find(plan.id()).filter(ContainerSummary::runs).isPresent()) {
                throw new RuntimeFailure(Kind.ALREADY_EXISTS, "container " + plan.id() + " is already running", e);
            }
            release(plan.id());
            if (plan.standalone().isEmpty()) {
                disks.remove(plan.id());
            }
            createOnce(plan);
        }
    }

    private void createOnce(ContainerPlan plan) {
        String id = plan.id();
        List<Mount> mounts =
                plan.standalone().isPresent() ? disks.keep(id, plan.image()) : disks.make(id, plan.image());
        try (RootFiles files = RootFiles.ofImage(roots, mounts);
                MappedMounts mapped = new MappedMounts(plan)) {
            ContainerDisks.mark(mounts);
            ContainerUser user = user(plan.image(), files, plan.spec());
            if (!user.listed() && ContainerDisks.hasWritten(mounts, "etc/passwd")) {
                user = user.asListed();
            }
            host.appArmorProfile().ifPresent(each -> AppArmor.keepLoaded());
            var devices = HostDevices.of(plan, HostDevices.edits(plan.spec(), cdi), user);
            boolean hooks = !devices.edits().hooks().isEmpty();
            ContainerPlan complete = plan.withMounts(mapped.binds(files.completed(plan.mounts())));
            List<Mount> root = mapped.root(mounts);
            cgroups.add(plan);
            byte[] spec = OciSpec.write(complete, user, devices, host, hooks ? Optional.empty() : seccompFilters);
            records.create(plan, runcOptions.of(plan.spec(), hooks), spec);
            try {
                tasks.create(plan, root, inputs.prepare(plan));
                if (plan.resources().getReservations().getMemoryBytes() > 0) {
                    protection.containerAdded();
                }
            } catch (RuntimeFailure e) {
                if (!e.temporary()) {
                    records.delete(id);
                    cgroups.remove(id);
                }
                throw e;
            }
        } catch (RuntimeFailure e) {
            // Without an answer, a task may still exist. Keep everything for the next attempt or for delete.
            if (!e.temporary() && plan.standalone().isEmpty()) {
                disks.remove(id);
            }
            throw e;
        }
    }

    private ContainerUser user(ImageHandle image, RootFiles files, ContainerSpec spec) {
        String wanted = spec.getUser().isEmpty() ? image.config().user() : spec.getUser();
        return users.resolve(image.chainId(), files, wanted, spec.getGroupsList());
    }

    /** One at a time, so that the next call removes what a crash has left. */
    @Override
    public synchronized void check(ImageHandle image, ContainerSpec spec) {
        HostDevices.of(spec);
        HostDevices.edits(spec, cdi);
        disks.remove(CHECK_ID);
        try (RootFiles files = RootFiles.ofImage(roots, disks.make(CHECK_ID, image))) {
            user(image, files, spec);
        } finally {
            disks.remove(CHECK_ID);
        }
    }

    @Override
    public int start(String containerId) {
        try {
            exits.starting(containerId);
            return metrics.starts.record(() -> tasks.start(containerId));
        } catch (RuntimeFailure e) {
            exits.markUncertain(containerId);
            throw e;
        }
    }

    @Override
    public boolean kill(String containerId, int signal, boolean everyProcess) {
        return (signal == Signals.SIGKILL && cgroups.parent(containerId).kill())
                || tasks.kill(containerId, signal, everyProcess);
    }

    @Override
    public Optional<ContainerExit> await(String containerId, Duration atMost) throws InterruptedException {
        long end = nanos.getAsLong() + atMost.toNanos();
        try (ExitEvents.Waiter waiter = exits.register(containerId, "")) {
            boolean runs = exits.runs(containerId);
            while (true) {
                Optional<ContainerExit> exit = runs ? Optional.empty() : exitIfKnown(containerId);
                long left = end - nanos.getAsLong();
                if (exit.isPresent() || left <= 0) {
                    return exit;
                }
                waiter.await(Duration.ofNanos(left));
                runs = false;
            }
        }
    }

    /** Empty while the container is alive, and while containerd does not answer. */
    private Optional<ContainerExit> exitIfKnown(String containerId) {
        try {
            Optional<Process> process = tasks.find(containerId);
            if (process.isPresent()) {
                return process.filter(each -> each.getStatus() == Status.STATUS_STOPPED)
                        .map(each -> exit(containerId, each));
            }
            records.find(containerId);
            return Optional.of(ContainerExit.lost());
        } catch (RuntimeFailure e) {
            if (e.temporary()) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private ContainerExit exit(String containerId, Process process) {
        return new ContainerExit(
                process.getExitStatus(),
                Timestamps.instant(process.getExitedAt()),
                CgroupFiles.oomKilled(cgroups.of(containerId)));
    }

    @Override
    public void delete(String containerId) {
        metrics.deletions.record(() -> {
            release(containerId);
            disks.remove(containerId);
        });
    }

    /** The additional operations that stand-alone containers need. */
    public RestartableContainers restartable() {
        return new RestartableContainers(disks, tasks, inputs, host, cdi, this::release);
    }

    private void release(String containerId) {
        cgroups.parent(containerId).kill();
        if (!tasks.delete(containerId)) {
            kill(containerId, Signals.SIGKILL, true);
            awaitEnd(containerId);
            if (!tasks.delete(containerId)) {
                throw new RuntimeFailure(Kind.TIMEOUT, "container " + containerId + " was killed but has not exited");
            }
        }
        records.delete(containerId);
        cgroups.remove(containerId);
        inputs.remove(containerId);
        protection.containerRemoved();
    }

    private void awaitEnd(String containerId) {
        try {
            await(containerId, KILL_LIMIT);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RuntimeFailure(Kind.UNAVAILABLE, "interrupted while deleting container " + containerId, e);
        }
    }

    @Override
    public ExecResult exec(String containerId, ExecPlan plan) throws InterruptedException {
        var result = metrics.count(() -> commands.run(containerId, process(containerId, plan.command()), plan));
        if (result instanceof ExecResult.NotStarted) {
            // containerd reports a broken runtime like a missing command.
            OciRuntimeCheck.require(records.find(containerId).getRuntime().getOptions(), external);
        }
        return result;
    }

    @Override
    public RunningCommand begin(String containerId, ExecCommand command, boolean withInput)
            throws InterruptedException {
        try {
            return commands.begin(containerId, process(containerId, command), command, withInput);
        } catch (RuntimeFailure e) {
            // Says so in plain words if the container does not run.
            pid(containerId);
            throw e;
        }
    }

    private byte[] process(String containerId, ExecCommand command) {
        byte[] spec = records.find(containerId).getSpec().getValue().toByteArray();
        host.appArmorProfile().ifPresent(each -> AppArmor.keepLoaded());
        return OciSpec.writeExec(
                spec, command, user -> ImageUsers.resolveInside(pid(containerId), user, command.groups()));
    }

    private int pid(String containerId) {
        return tasks.find(containerId)
                .map(Process::getPid)
                .filter(pid -> pid > 0)
                .orElseThrow(() -> new RuntimeFailure(Kind.NOT_FOUND, "container " + containerId + " is not running"));
    }

    @Override
    public List<ContainerSummary> list() {
        Map<String, Process> processes = new HashMap<>();
        tasks.list().forEach(each -> processes.put(each.getId(), each));
        return records.list(each -> summary(each, Optional.ofNullable(processes.get(each.getId()))));
    }

    @Override
    public Optional<ContainerSummary> find(String containerId) {
        return RuntimeFailure.unlessGone(() -> summary(records.find(containerId), tasks.find(containerId)));
    }

    private ContainerSummary summary(Container container, Optional<Process> process) {
        Phase phase = process.map(each -> phase(each.getStatus())).orElse(Phase.EMPTY);
        return new ContainerSummary(
                container.getId(),
                container.getLabelsMap(),
                container.getImage(),
                Timestamps.instant(container.getCreatedAt()),
                phase,
                phase == Phase.ENDED ? 0 : process.map(Process::getPid).orElse(0),
                phase == Phase.ENDED ? process.map(each -> exit(container.getId(), each)) : Optional.empty());
    }

    private static Phase phase(Status status) {
        return switch (status) {
            case STATUS_CREATED -> Phase.CREATED;
            case STATUS_RUNNING, STATUS_UNKNOWN, UNRECOGNIZED -> Phase.RUNNING;
            case STATUS_PAUSED, STATUS_PAUSING -> Phase.PAUSED;
            case STATUS_STOPPED -> Phase.ENDED;
        };
    }

    @Override
    public Optional<ContainerStats> stats(String containerId) {
        return CgroupFiles.stats(cgroups.of(containerId));
    }

    @Override
    public List<Integer> processes(String containerId) {
        return CgroupFiles.processes(cgroups.of(containerId));
    }

    @Override
    public void resize(String containerId, ExecCommand.Screen screen) {
        tasks.resize(containerId, screen);
    }

    @Override
    public ContainerDisk disk(String containerId) {
        return disks.of(containerId);
    }

    @Override
    public ContainerDisk.Size size(String containerId) {
        return disks.size(containerId);
    }

    @Override
    public void pause(String containerId) {
        pauses.pause(containerId);
    }

    @Override
    public void freeze(String containerId) {
        pauses.freeze(containerId);
    }

    @Override
    public void resume(String containerId) {
        pauses.resume(containerId);
    }

    @Override
    public void close() {
        pauses.close();
        exits.close();
        client.close();
    }
}
