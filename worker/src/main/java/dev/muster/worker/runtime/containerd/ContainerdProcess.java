package dev.muster.worker.runtime.containerd;

import dev.muster.host.FileTrees;
import dev.muster.host.Program;
import dev.muster.host.ProgramFailure;
import dev.muster.host.ResourceText;
import dev.muster.host.RunningProgram;
import dev.muster.host.SearchPath;
import dev.muster.worker.process.PidFile;
import dev.muster.worker.runtime.RuntimeFailure;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/** Starts and stops a private containerd. One thread at a time. */
record ContainerdProcess(ContainerdConfig config, SearchPath path, LongSupplier nanos) {
    static final String SHIM = "containerd-shim-runc-v2";

    /** A cold start takes about a second on an idle machine. The rest is a margin for busy machines. */
    private static final Duration START_LIMIT = Duration.ofSeconds(60);

    private static final Duration STOP_LIMIT = Duration.ofSeconds(15);
    private static final Duration EXIT_LIMIT = Duration.ofSeconds(5);
    private static final long OUTPUT_LIMIT_BYTES = 4L << 20;
    private static final int LAST_OUTPUT_BYTES = 2048;
    private static final String ENTER_CGROUPS = ResourceText.of(ContainerdProcess.class, "enter-cgroups.sh");

    PidFile pidFile() {
        return new PidFile(
                config.pidFile(), List.of("--config", config.configFile().toString()));
    }

    /** Replaces the running process, if there is one, and returns when the new one answers. Containers do not notice. */
    void start() throws IOException {
        Files.createDirectories(config.dataDir());
        Files.createDirectories(config.runDir());
        Files.writeString(config.configFile(), ContainerdConfigFile.text(config));
        Files.setPosixFilePermissions(config.configFile(), PosixFilePermissions.fromString("rw-------"));
        pidFile().stop(STOP_LIMIT);
        if (pidFile().current().isPresent()) {
            throw new IOException("the old containerd does not end: check the disk of " + config.dataDir());
        }
        long earlierBytes = config.outputFile().toFile().length();
        var running = launch();
        pidFile().write(running.handle().pid());
        long end = nanos.getAsLong() + START_LIMIT.toNanos();
        try (var client = ContainerdClient.connect(config.socket(), config.namespace())) {
            PidFile.await(
                    () -> pidFile().current().isEmpty()
                            || nanos.getAsLong() - end > 0
                            || (Files.exists(config.socket()) && client.answers()),
                    START_LIMIT);
            if (!client.answers()) {
                throw new IOException("containerd did not start: " + outcome(running) + lastLine(earlierBytes));
            }
        }
    }

    /** Starts the installed program beside the running one, with empty directories. */
    void testProgram() throws IOException {
        var shim = path.find(SHIM).orElseThrow(() -> new IOException(SHIM + " is not installed"));
        new Program(shim.toString(), "-v").answer(START_LIMIT);
        var trial = trial();
        try {
            trial.start();
        } catch (RuntimeFailure e) {
            throw new IOException(e.getMessage(), e);
        } finally {
            trial.pidFile().kill();
            FileTrees.delete(trial.config.runDir());
        }
    }

    private ContainerdProcess trial() {
        var directory = config.runDir().resolve("try");
        return new ContainerdProcess(
                ContainerdConfig.privateOne(directory.resolve("data"), directory, config.cgroupParent()), path, nanos);
    }

    void stop() {
        trial().pidFile().kill();
        pidFile().stop(STOP_LIMIT);
    }

    /**
     * Starts containerd in its own session and cgroup. A shell moves itself into the cgroup and then execs containerd,
     * so the process id stays the same.
     */
    private RunningProgram launch() throws IOException {
        List<String> command = new ArrayList<>(List.of("-c", ENTER_CGROUPS, "sh"));
        for (Path directory : daemonCgroups()) {
            command.add(directory.toString());
        }
        command.addAll(
                List.of("--", "containerd", "--config", config.configFile().toString()));
        var environment = new HashMap<>(System.getenv());
        // The shims, and what they run, are looked up there.
        environment.put("PATH", path.directories());
        // Otherwise systemd would be told that the daemon is ready as soon as containerd is.
        environment.remove("NOTIFY_SOCKET");
        try {
            var running = new Program("sh", command)
                    .directory(Path.of("/"))
                    .environment(environment)
                    .outputTo(config.outputFile())
                    .outliveDaemon()
                    .start();
            running.input().close();
            return running;
        } catch (ProgramFailure e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private List<Path> daemonCgroups() throws IOException {
        Optional<String> cgroup = config.daemonCgroup();
        if (cgroup.isEmpty()) {
            return List.of();
        }
        List<Path> directories = CgroupFiles.directories(cgroup.get());
        for (Path directory : directories) {
            Files.createDirectories(directory);
            inheritCpuset(directory);
        }
        return directories;
    }

    /** A new cpuset of cgroup version 1 is empty and takes no process until it has processors and memory nodes. */
    private static void inheritCpuset(Path directory) throws IOException {
        if (!Files.exists(directory.resolve("cpuset.cpus")) || !Files.exists(directory.resolve("cpuset.mems"))) {
            return;
        }
        Path parent = directory.getParent();
        if (parent != null
                && Files.readString(directory.resolve("cpuset.cpus")).isBlank()
                && Files.exists(parent.resolve("cpuset.cpus"))) {
            inheritCpuset(parent);
            for (String file : List.of("cpuset.cpus", "cpuset.mems")) {
                Files.writeString(directory.resolve(file), Files.readString(parent.resolve(file)));
            }
        }
    }

    /** Limits the output file, to which containerd appends. Above the limit, only its end is kept. */
    void boundOutput() throws IOException {
        Path file = config.outputFile();
        if (!Files.exists(file) || Files.size(file) <= OUTPUT_LIMIT_BYTES) {
            return;
        }
        byte[] end = tail(file, LAST_OUTPUT_BYTES * 16);
        Files.write(file, end, StandardOpenOption.TRUNCATE_EXISTING);
    }

    private static String outcome(RunningProgram running) throws IOException {
        try {
            return running.waitFor(EXIT_LIMIT) ? "exit code " + running.await().code() : "it does not respond";
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while waiting for containerd", e);
        }
    }

    /** The last line of this attempt, in brackets. It has no time, so that the same failure has the same text. */
    private String lastLine(long earlierBytes) throws IOException {
        Path file = config.outputFile();
        int bytes = Math.clamp(Files.size(file) - earlierBytes, 0, LAST_OUTPUT_BYTES);
        var lines = new String(tail(file, bytes), StandardCharsets.UTF_8)
                .strip()
                .lines()
                .toList();
        return lines.isEmpty() ? "" : " (" + lines.getLast().replaceFirst("^time=\\S+ ", "") + ")";
    }

    private static byte[] tail(Path file, int bytes) throws IOException {
        try (RandomAccessFile in = new RandomAccessFile(file.toFile(), "r")) {
            in.seek(Math.max(0, in.length() - bytes));
            byte[] result = new byte[(int) Math.min(bytes, in.length())];
            in.readFully(result);
            return result;
        }
    }
}
