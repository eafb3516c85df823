package dev.muster.manager.control.migration;

import dev.muster.api.Names;
import dev.muster.api.ServiceSpec;
import dev.muster.api.Ulimit;
import dev.muster.api.container.DockerDirectory;
import dev.muster.api.log.LogSettings;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.text.Words;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Compares what a container gets from its host's Docker with what it would get from the node. Pure. */
record SettingsCheck(ClusterState state, ServiceSpec spec, RunningContainer running, PlanDifferences differences) {
    private static final String OPEN_FILES = "nofile";
    private static final Set<String> USUAL_RUNTIMES = Set.of("", "runc", "crun", "io.containerd.runc.v2");

    /** These add devices, which are compared themselves. */
    private static final Set<String> GPU_RUNTIMES = Set.of("nvidia", "amd");

    private static final Set<String> LOGS_ON_HOST = Set.of("", "json-file", "local");

    void check() {
        logs();
        ulimits();
        limits();
        devices();
        var runtime = running.container().getRuntime();
        if (!USUAL_RUNTIMES.contains(runtime) && !GPU_RUNTIMES.contains(runtime)) {
            add(
                    "runtime",
                    "Docker on " + running.hostname() + " uses the runtime " + runtime + ", and Muster does not");
        }
        for (var key : running.docker().getDaemonSettingsList()) {
            add(
                    key,
                    "Docker's daemon.json on " + running.hostname() + " sets " + key + " for all containers. "
                            + (key.startsWith("dns")
                                    ? copyAdvice("it")
                                    : "Muster has no such default, so set it in the stack file after the move"));
        }
    }

    private void add(String name, String text) {
        differences.add(name, Names.of(spec), text);
    }

    private static String copyAdvice(String keys) {
        return "Copy " + keys + " to /etc/muster/daemon.json there, and restart musterd";
    }

    private void logs() {
        var dockers = running.container().getLogDriver();
        var asked = spec.getTask().hasLogDriver()
                ? spec.getTask().getLogDriver()
                : state.cluster().orElseThrow().getSpec().getLogDriver();
        var own = LogSettings.onNode(asked, running.docker().getOwnLogDriver());
        if (!LOGS_ON_HOST.contains(dockers.getName())
                && !(dockers.getName().equals(own.getName())
                        && own.getOptionsMap()
                                .entrySet()
                                .containsAll(dockers.getOptionsMap().entrySet()))) {
            add(
                    "log-driver",
                    "Docker on " + running.hostname() + " uses the log driver " + dockers.getName()
                            + ", and Muster would use " + LogSettings.name(own)
                            + (dockers.getName().equals(own.getName()) ? " with other options. " : ". ")
                            + copyAdvice("log-driver and log-opts"));
        }
    }

    private void ulimits() {
        var lost = running.container().getUlimitsList().stream()
                .filter(limit -> own(limit.getName()).filter(limit::equals).isEmpty())
                .map(limit -> limit.getName() + "=" + limit.getSoft() + ":" + limit.getHard())
                .sorted()
                .toList();
        long open = running.container().getOpenFiles();
        if (!lost.isEmpty()) {
            add(
                    "ulimits",
                    "Docker on " + running.hostname() + " sets the ulimit " + Words.list(lost)
                            + ", and Muster does not. " + copyAdvice("default-ulimits"));
        } else if (lowerOpenFilesLimit().filter(limit -> open > limit / 2).isPresent()) {
            add(
                    "ulimits",
                    "it has many open files, and in Muster its limit starts at "
                            + lowerOpenFilesLimit().orElseThrow() + ". Start musterd on " + running.hostname()
                            + " with --default-ulimit nofile="
                            + running.container().getOpenFilesLimit());
        }
    }

    /** Muster's soft limit, if the container has a higher one that nobody has asked for. */
    Optional<Long> lowerOpenFilesLimit() {
        if (named(running.container().getUlimitsList(), OPEN_FILES).isPresent()) {
            return Optional.empty();
        }
        return own(OPEN_FILES)
                .map(Ulimit::getSoft)
                .filter(limit -> limit >= 0 && limit < running.container().getOpenFilesLimit());
    }

    private Optional<Ulimit> own(String name) {
        return named(spec.getTask().getContainer().getUlimitsList(), name)
                .or(() -> named(running.docker().getOwnUlimitsList(), name));
    }

    private static Optional<Ulimit> named(List<Ulimit> limits, String name) {
        return limits.stream()
                .filter(one -> one.getName().equalsIgnoreCase(name))
                .findFirst();
    }

    /** Docker rounds a share of processors to whole microseconds. */
    private void limits() {
        var real = running.container().getLimits();
        var asked = spec.getTask().getResources().getLimits();
        if (real.getMemoryBytes() != asked.getMemoryBytes()
                || Math.abs(real.getNanoCpus() - asked.getNanoCpus()) > 1_000_000
                || real.getPids() != Math.max(0, asked.getPids())) {
            add(
                    Names.of(spec) + ":limits",
                    "its container on " + running.hostname() + " has other limits of memory, CPU or processes than the"
                            + " service, as after `docker update`, and would get the service's");
        }
    }

    private void devices() {
        var mounts = spec.getTask().getContainer().getMountsList();
        var devices = running.container().getDevicesList().stream()
                .filter(path -> mounts.stream().noneMatch(mount -> DockerDirectory.isIn(path, mount.getTarget())))
                .toList();
        if (!devices.isEmpty()) {
            add(
                    Names.of(spec) + ":devices",
                    "it would lose " + devices.getFirst() + (devices.size() > 1 ? " and other devices" : "")
                            + ", which it gets from Docker on " + running.hostname()
                            + ". After the move, ask for them with `muster service update --gpus all` or --device-add");
        }
    }
}
