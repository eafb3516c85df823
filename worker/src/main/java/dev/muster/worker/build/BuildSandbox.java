package dev.muster.worker.build;

import dev.muster.api.text.LetterCase;
import dev.muster.host.SearchPath;
import dev.muster.net.sandbox.Sandbox;
import dev.muster.net.sandbox.SandboxSpec;
import dev.muster.worker.container.Containers;
import dev.muster.worker.runtime.containerd.CgroupFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Where the RUN steps of the current build run: in a cgroup, and in the network "bridge" like any container.
 *
 * @param runtime the program that creates their processes
 */
public record BuildSandbox(Containers containers, String runtime, String cgroupParent) {
    private static final String NAME = "build";
    private static final Pattern HARD_LIMIT = Pattern.compile("Max (processes|open files) +\\w+ +(\\d+)");

    /** buildah 1.28 may lower its own limit to this. */
    private static final long MAX_PROCESSES = 32_768;

    private String cgroup() {
        return Path.of(cgroupParent, NAME).toString();
    }

    /** The daemon's own limits as options, which later ones replace. buildah would raise them, which root in a container cannot. */
    static List<String> limits() throws IOException {
        return HARD_LIMIT
                .matcher(Files.readString(Path.of("/proc/self/limits")))
                .results()
                .map(limit -> limit.group(1).equals("processes")
                        ? ulimit("nproc", Math.min(Long.parseLong(limit.group(2)), MAX_PROCESSES))
                        : ulimit("nofile", Long.parseLong(limit.group(2))))
                .toList();
    }

    private static String ulimit(String name, long limit) {
        return "--ulimit=" + name + "=" + limit + ":" + limit;
    }

    /** Returns the options for buildah. */
    List<String> open(BuildOrder order, Path job) throws InterruptedException {
        var flags = new ArrayList<>(List.of(
                "--isolation=oci",
                // By its name, buildah would prefer the one in /usr/bin to the one that the containers have.
                "--runtime=" + program(),
                "--runtime-flag=root=" + job.resolve("runtime"),
                "--cgroup-parent=" + cgroup()));
        var gateway = "127.0.0.1";
        if (order.network() == BuildOrder.NetworkMode.BRIDGE) {
            var sandbox = attach();
            gateway = sandbox.hostAddress();
            flags.add("--network=ns:" + sandbox.netns());
            var names = Map.of("nameserver", "--dns=", "search", "--dns-search=", "options", "--dns-option=");
            for (var line : sandbox.resolvConf()) {
                var words = List.of(line.split("\\s+"));
                if (names.containsKey(words.getFirst())) {
                    flags.add(names.get(words.getFirst()) + String.join(",", words.subList(1, words.size())));
                }
            }
        } else {
            flags.add("--network=" + LetterCase.lower(order.network().name()));
        }
        for (var host : order.hosts()) {
            flags.add("--add-host=" + host.replace(":host-gateway", ":" + gateway));
        }
        return flags;
    }

    /** Steps get runc instead of crun where both are there: crun 1.8 sets no HOME for a user that has only a number. */
    private Path program() {
        var path = SearchPath.ofProcess();
        return path.find(runtime.equals("crun") ? "runc" : runtime)
                .or(() -> path.find(runtime))
                .orElse(Path.of(runtime));
    }

    private Sandbox attach() throws InterruptedException {
        var node = containers.node();
        var dns = node.defaults().dns();
        containers.standalones().needNetwork();
        node.networks().awaitTables();
        return node.networks()
                .attach(
                        new SandboxSpec(
                                NAME,
                                NAME,
                                List.of(),
                                List.of(),
                                dns.getNameserversList(),
                                dns.getSearchList(),
                                dns.getOptionsList(),
                                true),
                        node.gate());
    }

    /** Removes the network, and the cgroup that a killed runtime leaves. */
    void remove() throws IOException {
        containers.node().networks().detach(NAME);
        for (var directory : CgroupFiles.directories(cgroup())) {
            Files.deleteIfExists(directory);
        }
    }
}
