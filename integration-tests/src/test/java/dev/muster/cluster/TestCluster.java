package dev.muster.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A cluster that {@code deploy/cluster.sh} has started: real daemons on hosts in namespaces. Hosts are numbered from 1,
 * managers first. Closing it removes everything, and so does the end of the JVM, unless {@code MUSTER_KEEP_CLUSTER} is
 * set, which keeps the cluster for debugging.
 */
public final class TestCluster implements AutoCloseable {
    private static final Duration START = Duration.ofMinutes(8);
    private static final Duration COMMAND = Duration.ofMinutes(3);
    private static final String OUTSIDE = "outside";
    private static final String SYSTEM_PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

    private final Path dir;
    private final boolean empty;
    private final Map<String, String> environment = new HashMap<>();

    private TestCluster(Path dir, boolean empty) {
        this.dir = dir;
        this.empty = empty;
    }

    /** Starts a cluster and returns when every node is ready, or, without a swarm, when every daemon answers. */
    static TestCluster up(OnCluster shape) {
        List<String> options =
                new ArrayList<>(List.of("--managers", "" + shape.managers(), "--workers", "" + shape.workers()));
        if (shape.empty()) {
            if (shape.handsOn() || !shape.daemons().isEmpty()) {
                throw new IllegalArgumentException("empty hosts take neither handsOn nor daemons");
            }
            options.add("--empty");
        } else if (!shape.swarm()) {
            options.add("--no-swarm");
        }
        if (shape.docker()) {
            options.add("--docker");
        }
        if (shape.small()) {
            options.add("--small");
        }
        if (!shape.images()) {
            options.add("--no-images");
        }
        var vpn = shape.vpn() > 0 ? "" + shape.vpn() : System.getenv("MUSTER_VPN");
        if (vpn != null) {
            options.addAll(List.of("--vpn", vpn));
        }
        return start(shape.daemons(), options.toArray(String[]::new));
    }

    /**
     * Starts hosts with a daemon on each, which form no swarm yet.
     *
     * @param options more of them for each daemon
     */
    public static TestCluster daemons(int hosts, String options) {
        return start(options, "--no-swarm", "--managers", "1", "--workers", "" + (hosts - 1));
    }

    /** Starts a swarm of managers and workers, and returns when every node is ready. */
    public static TestCluster swarm(int managers, int workers, String daemonOptions, String... options) {
        var shape = Stream.of("--managers", "" + managers, "--workers", "" + workers);
        return start(daemonOptions, Stream.concat(shape, Stream.of(options)).toArray(String[]::new));
    }

    private static TestCluster start(String daemons, String... options) {
        boolean empty = List.of(options).contains("--empty");
        if (!empty) {
            StartupCache.make();
        }
        try {
            TestCluster cluster = new TestCluster(Files.createTempDirectory(Path.of("/tmp"), "mu"), empty);
            Runtime.getRuntime().addShutdownHook(new Thread(cluster::remove));
            if (!daemons.isEmpty()) {
                Files.writeString(cluster.daemonOptions(), daemons);
            }
            Run up = cluster.script(START, "up", options);
            if (up.exit() != 0) {
                String logs = cluster.logs();
                cluster.remove();
                throw up.failure(logs);
            }
            cluster.script(COMMAND, "env").lines().forEach(line -> {
                String[] pair = line.replaceFirst("^export ", "").split("=", 2);
                cluster.environment.put(pair[0], pair[1].replaceAll("^['\"]|['\"]$", ""));
            });
            return cluster;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static Path repository() {
        Path here = Path.of("").toAbsolutePath();
        while (!Files.exists(here.resolve("deploy/cluster.sh"))) {
            here = here.getParent();
            if (here == null) {
                throw new IllegalStateException("run inside the repository");
            }
        }
        return here;
    }

    /** The package that {@code deploy/dist/build.sh} has made for this machine. */
    public static Path debianPackage() {
        Path built = repository().resolve("deploy/dist/target");
        String architecture = System.getProperty("os.arch").equals("aarch64") ? "arm64" : "amd64";
        try (var found = Files.newDirectoryStream(built, "muster_*_" + architecture + ".deb")) {
            return found.iterator().next();
        } catch (IOException | NoSuchElementException e) {
            throw new AssertionError(built + " has no package: run deploy/dist/build.sh first", e);
        }
    }

    /** Where this machine finds the file that has the given absolute path on a running host. */
    public Path file(int host, String path) {
        return Path.of("/proc", init("node-" + host), "root", path);
    }

    /** The log of each host's daemon, by host. */
    public Map<Integer, DaemonLog> daemonLogs() {
        Map<Integer, DaemonLog> logs = new TreeMap<>();
        for (int host = 1; Files.exists(dir.resolve("node-" + host)); host++) {
            logs.put(host, DaemonLog.read(dir.resolve("node-" + host).resolve("log")));
        }
        return logs;
    }

    /** The last lines of each daemon's log. */
    public String logs() {
        StringBuilder all = new StringBuilder();
        daemonLogs().forEach((host, log) -> {
            all.append("\n--- node-").append(host).append('\n');
            log.after(Math.max(0, log.lines().size() - 60))
                    .lines()
                    .forEach(line -> all.append(line).append('\n'));
        });
        return all.toString();
    }

    /** Throws if a daemon has logged a stack trace or an uncaught exception. */
    public void requireCleanLogs() {
        List<String> traces = new ArrayList<>();
        daemonLogs()
                .forEach((host, log) -> log.stackTraces().stream()
                        .limit(5)
                        .forEach(trace -> traces.add("node-" + host + ": " + trace)));
        if (!traces.isEmpty()) {
            throw new AssertionError("a stack trace in the log of " + String.join("\n", traces));
        }
    }

    public Path dir() {
        return dir;
    }

    /** Another name that all hosts have for a path in {@link #dir}. A bind mount of it is nobody's data, and keeps no task on its host. */
    public String asSystemPath(Path inside) {
        return "/run/cluster/" + dir.relativize(inside);
    }

    /** The file with more options for each daemon that is started from now on. */
    public Path daemonOptions() {
        return dir.resolve("musterd.options");
    }

    /** A variable of {@code cluster.sh env}. */
    public String variable(String name) {
        String value = environment.get(name);
        if (value == null) {
            throw new IllegalArgumentException("cluster.sh env has no " + name + ", only " + environment.keySet());
        }
        return value;
    }

    /** Where the other hosts reach a host. */
    public String address(int host) {
        return variable("MUSTER_NODE_" + host + "_ADDRESS");
    }

    private Run script(Duration bound, String verb, String... args) {
        return Run.command(bound, line(verb, args));
    }

    private List<String> line(String verb, String... args) {
        List<String> command = new ArrayList<>();
        command.add(repository().resolve("deploy/cluster.sh").toString());
        command.add(verb);
        command.add("--dir");
        command.add(dir.toString());
        command.addAll(List.of(args));
        return command;
    }

    /** Ends a host's daemon and starts it with further options. */
    public void restart(int host, String options) {
        host("stop", host);
        start(host, options);
    }

    /** Starts a host's daemon with further options. */
    public void start(int host, String options) {
        List<String> start = new ArrayList<>(List.of("env", "MUSTERD_OPTIONS=" + options));
        start.addAll(line("start", "" + host));
        Run.command(COMMAND, start).ok();
    }

    /** {@code kill}, {@code poweroff}, {@code start} and the like. */
    public void host(String verb, int host) {
        script(COMMAND, verb, "" + host).ok();
    }

    /** A command of {@code cluster.sh} with more arguments, such as {@code disk} or {@code partition}. */
    public void host(String verb, int host, String... arguments) {
        var all = Stream.concat(Stream.of("" + host), Stream.of(arguments));
        script(COMMAND, verb, all.toArray(String[]::new)).ok();
    }

    /** Starts the hosts that are off, but not their daemons. */
    public void powerOn() {
        script(COMMAND, "up", "--bare", "--no-images").ok();
    }

    /** Starts the certificate authority for names below routes.test. Returns the options of {@code swarm update} for it. */
    public String startAcme() {
        return script(COMMAND, "acme").ok();
    }

    /** The root of the certificates that this authority issues. */
    public Path acmeRoot() {
        return dir.resolve("outside/acme-root.crt");
    }

    /** Adds the images that the recipes in {@code deploy/examples} name to the registry. The first call builds them. */
    public void addRecipeImages() {
        script(START.multipliedBy(3), "recipes").ok();
    }

    /** Ends all that {@code partition} and the like have cut. */
    public void heal() {
        script(COMMAND, "heal").ok();
    }

    /** Runs a command on a host, in all its namespaces. */
    public Run on(int host, String... command) {
        return on(host, COMMAND, command);
    }

    /** The same, for a command that may take longer than most. */
    public Run on(int host, Duration bound, String... command) {
        return exec("" + host, bound, command);
    }

    /** Runs a command outside the cluster, where its users are. */
    public Run outside(String... command) {
        return exec(OUTSIDE, COMMAND, command);
    }

    private Run exec(String where, Duration bound, String... command) {
        return Run.command(bound, words(where, command));
    }

    /**
     * Does what {@code cluster.sh exec} does, without the cost of loading the script: tests run hundreds of commands.
     */
    private List<String> words(String where, String... command) {
        ReadOnly.check(String.join(" ", command));
        String host = where.equals(OUTSIDE) ? where : "node-" + where;
        List<String> words = new ArrayList<>(List.of("nsenter", "--target", init(host), "--net", "--mount", "--uts"));
        if (empty && !where.equals(OUTSIDE)) {
            words.addAll(
                    List.of("--pid", "--wdns=/root", "--", "env", "-i", "HOME=/root", "USER=root", "LANG=C.UTF-8"));
            words.add("PATH=" + SYSTEM_PATH);
            words.addAll(List.of(command));
            return words;
        }
        words.addAll(List.of("--pid", "--wdns=" + Path.of("").toAbsolutePath(), "--", "env"));
        String commands = System.getenv("MUSTER_PACKAGE") == null ? repository().resolve("deploy/bin") + ":" : "";
        words.add("PATH=" + commands + SYSTEM_PATH + ":" + System.getenv("PATH"));
        words.add("JAVA_HOME=" + System.getProperty("java.home"));
        words.add("DOCKER_CONFIG=" + dir.resolve("client"));
        if (!where.equals(OUTSIDE)) {
            words.add("MUSTER_HOST=unix://" + dir.resolve(host).resolve("muster.sock"));
            words.add("DOCKER_HOST=unix://" + dir.resolve(host).resolve("docker.sock"));
        }
        words.addAll(List.of(command));
        return words;
    }

    /** The process whose namespaces are the host's. */
    private String init(String host) {
        try {
            return Files.readString(dir.resolve("hosts").resolve(host).resolve("init.pid"))
                    .strip();
        } catch (IOException e) {
            throw new AssertionError(host + " is off", e);
        }
    }

    /** Runs a shell line on a host, where {@code muster} and {@code docker} talk to the host's own daemon. */
    public Run type(int host, String line) {
        return on(host, "sh", "-c", line);
    }

    /** The same, while the test goes on. */
    public Background typeInBackground(int host, String line) {
        return Background.start(words("" + host, "sh", "-c", line));
    }

    /** Runs a shell line outside the cluster, while the test goes on. */
    public Background outsideInBackground(String line) {
        return Background.start(words(OUTSIDE, "sh", "-c", line));
    }

    /** Removes the cluster, and throws if a daemon has logged a stack trace. */
    @Override
    public void close() {
        try {
            requireCleanLogs();
        } finally {
            remove();
        }
    }

    /** Removes the cluster, whatever its logs say: for a test that has failed already. */
    public synchronized void remove() {
        if (System.getenv("MUSTER_KEEP_CLUSTER") == null && Files.exists(dir)) {
            Run down = script(COMMAND, "down");
            if (down.exit() != 0) {
                throw new AssertionError(down + "");
            }
            deleteWhatTestsPutThere();
        }
    }

    private void deleteWhatTestsPutThere() {
        if (!Files.exists(dir)) {
            return;
        }
        try (Stream<Path> files = Files.walk(dir)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
