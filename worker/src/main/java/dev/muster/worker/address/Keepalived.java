package dev.muster.worker.address;

import dev.muster.host.Program;
import dev.muster.host.Tool;
import dev.muster.worker.kernel.KernelFiles;
import dev.muster.worker.process.PidFile;
import dev.muster.worker.process.ProcessStat;
import dev.muster.worker.process.ProgramFiles;
import dev.muster.worker.process.Supervisor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/** The keepalived of one directory. It outlives the daemon. One thread. */
final class Keepalived {
    private static final System.Logger LOG = System.getLogger(Keepalived.class.getName());
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final Duration GRACE = Duration.ofSeconds(5);

    private final AddressHost host;
    private final String config;
    private final PidFile parent;
    private final PidFile vrrp;
    private final ProgramFiles installed;
    private final Supervisor supervisor;
    private List<String> wakeups = List.of();
    private String testedStamp = "";
    private String lastFailure = "";

    Keepalived(AddressHost host, LongSupplier nanos) {
        this.host = host;
        this.config = host.directory().resolve(KeepalivedFiles.CONFIG).toString();
        this.parent = pidFile(host.directory());
        this.vrrp = new PidFile(host.directory().resolve("vrrp-pid"), parent.arguments());
        this.installed = new ProgramFiles(host::path, List.of(Tool.KEEPALIVED.program()));
        this.supervisor = new Supervisor(parent, installed, nanos);
    }

    /** Names the parent of the process that speaks VRRP. */
    static PidFile pidFile(Path directory) {
        var file = directory.resolve("pid");
        return new PidFile(file, List.of("--pid", file.toString()));
    }

    Optional<Long> current() {
        return parent.current();
    }

    /**
     * Starts a process if none runs, or if it is hung or outdated. Returns whether it has.
     *
     * @param holds whether this node holds an address. A restart would move it and break its connections, so a new
     *     program waits.
     */
    boolean keepRunning(boolean holds) throws IOException {
        supervisor.probed(makesProgress());
        if (current().isPresent()) {
            if (!supervisor.isUpdateDue(() -> testUpdate(holds)) || holds) {
                return false;
            }
            LOG.log(System.Logger.Level.INFO, "keepalived was updated, restarting it");
        } else if (!supervisor.isStartDue()) {
            throw new IOException(lastFailure);
        }
        try {
            lastFailure = "keepalived keeps exiting: see the system log";
            supervisor.start(this::launch);
            return true;
        } catch (IOException e) {
            lastFailure = String.valueOf(e.getMessage());
            throw e;
        }
    }

    /** A holder may wait for months, so it does not repeat a test that has passed. */
    private void testUpdate(boolean holds) throws IOException {
        var stamp = installed.stamp();
        if (!holds || stamp.isEmpty() || !stamp.equals(testedStamp)) {
            testedStamp = "";
            testedProgram();
            // An empty file passes every test.
            if (Tool.KEEPALIVED
                    .find(host.path())
                    .map(Tool.Installed::version)
                    .orElse("")
                    .isEmpty()) {
                throw new IOException("keepalived does not print its version");
            }
            testedStamp = stamp;
        }
    }

    /** Why the installed program cannot replace the running one. */
    Optional<String> refusal() {
        var refusal = supervisor.refusal();
        return refusal.isPresent() && current().isPresent() ? refusal : Optional.empty();
    }

    /** keepalived takes no requests. But its timers wake it every few seconds, and the kernel counts that. */
    private boolean makesProgress() {
        var before = wakeups;
        wakeups = KernelFiles.lines(Path.of("/proc/" + vrrp.current().orElse(0L) + "/status")).stream()
                .filter(line -> line.startsWith("voluntary_ctxt_switches"))
                .toList();
        // A stopped parent passes on no reload.
        return !wakeups.equals(before)
                && current()
                        .flatMap(ProcessStat::of)
                        .filter(stat -> stat.state() != 'T')
                        .isPresent();
    }

    /** The installed program, if it accepts the configuration. */
    private String testedProgram() throws IOException {
        var program = host.path()
                .find(Tool.KEEPALIVED.program())
                .orElseThrow(() -> new IOException("keepalived is not installed"))
                .toString();
        new Program(program, "--config-test", "--use-file", config).answer(TIMEOUT);
        return program;
    }

    /** Lets the running process read its configuration again, which moves no address. */
    void reload() throws IOException {
        testedProgram();
        long pid = current().orElseThrow(() -> new IOException("keepalived has exited"));
        new Program("sh", "-c", "kill -HUP $0", Long.toString(pid)).answer(TIMEOUT);
    }

    private void launch() throws IOException {
        var program = testedProgram();
        endProcesses();
        new Program(
                        program,
                        "--vrrp",
                        "--use-file",
                        config,
                        "--pid",
                        parent.file().toString(),
                        "--vrrp_pid",
                        vrrp.file().toString())
                .outliveDaemon()
                .answer(TIMEOUT);
        if (!PidFile.await(() -> current().isPresent(), GRACE)) {
            throw new IOException("keepalived has ended at once: see the system log");
        }
    }

    /** A holder tells the others first, so one of them takes over at once. */
    void stop() throws IOException {
        endProcesses();
        supervisor.resetBackoff();
    }

    private void endProcesses() throws IOException {
        parent.stop(GRACE);
        // After a crash, these could name another process, and keepalived would not start.
        Files.deleteIfExists(parent.file());
        Files.deleteIfExists(vrrp.file());
    }
}
