package dev.muster.life;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.muster.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** The containers that really run at one moment, as the kernel knows them. */
record Census(List<Container> containers) {
    private static final Pattern FIRST_PROCESS = Pattern.compile("(?m)^NSpid:.*\\s1$");

    /** @param pid its first process, as this machine numbers it */
    record Container(Service service, int version, int host, String id, long pid) {
        Path file(String path) {
            return Path.of("/proc/" + pid + "/root" + path);
        }

        Probe probe() {
            return new Probe(toString(), file("/tmp/probe.sock"));
        }

        @Override
        public String toString() {
            return service + " v" + version + " on node-" + host + " (" + id.substring(0, 6) + ")";
        }
    }

    static Census take(TestCluster cluster) {
        String first = cluster.variable("MUSTER_NODE_1_CGROUP");
        var cgroup = Pattern.compile("/" + first.replaceFirst("1$", "") + "(\\d+)/containers/(\\w+)");
        return new Census(ProcessHandle.allProcesses()
                .flatMap(process -> container(process.pid(), cgroup).stream())
                .sorted(Comparator.comparing(Container::service).thenComparingInt(Container::host))
                .toList());
    }

    private static Optional<Container> container(long pid, Pattern cgroup) {
        var place = cgroup.matcher(read(pid, "cgroup"));
        if (!place.find() || !FIRST_PROCESS.matcher(read(pid, "status")).find()) {
            return Optional.empty();
        }
        // A container that is prepared but not started has a first process too: the runtime's.
        String program = read(pid, "comm").strip();
        int host = Integer.parseInt(place.group(1));
        if (program.equals("nginx")) {
            // nginx overwrites its variables, so its version cannot be read.
            return Optional.of(new Container(Service.PLAIN, 0, host, place.group(2), pid));
        }
        String variables = program.equals("python3") ? read(pid, "environ") : "";
        return variable(variables, "SERVICE")
                .map(name -> new Container(
                        Service.valueOf(name.toUpperCase(Locale.ROOT)),
                        Integer.parseInt(variable(variables, "VERSION").orElseThrow()),
                        host,
                        place.group(2),
                        pid));
    }

    private static Optional<String> variable(String variables, String name) {
        return Arrays.stream(variables.split("\0"))
                .filter(entry -> entry.startsWith(name + "="))
                .map(entry -> entry.substring(name.length() + 1))
                .findFirst();
    }

    /** Empty if the process has ended. */
    private static String read(long pid, String file) {
        try {
            return new String(Files.readAllBytes(Path.of("/proc/" + pid, file)), UTF_8);
        } catch (IOException ended) {
            return "";
        }
    }

    List<Container> of(Service service) {
        return containers.stream()
                .filter(container -> container.service() == service)
                .toList();
    }

    List<Container> probes() {
        return containers.stream()
                .filter(container -> container.service() != Service.PLAIN)
                .toList();
    }
}
