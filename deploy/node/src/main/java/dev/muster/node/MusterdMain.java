package dev.muster.node;

import dev.muster.api.TimeAndRandomness;
import dev.muster.api.container.DockerDirectory;
import dev.muster.api.text.ShownText;
import dev.muster.host.AtomicFiles;
import dev.muster.net.sandbox.SandboxResolver;
import dev.muster.node.api.DashboardSite;
import dev.muster.node.api.LocalApi;
import dev.muster.node.api.RemoteApi;
import dev.muster.node.host.BuildFacts;
import dev.muster.node.host.CarrierWatch;
import dev.muster.node.host.DaemonFile;
import dev.muster.node.host.DaemonOptions;
import dev.muster.node.host.DockerLinks;
import dev.muster.node.host.Host;
import dev.muster.node.member.AddressGuard;
import dev.muster.node.member.ClusterPart;
import dev.muster.node.metrics.MetricsRoutes;
import dev.muster.node.metrics.MetricsSite;
import dev.muster.node.upgrade.NodeFiles;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.SplittableRandom;
import picocli.CommandLine;

/**
 * Entry point of {@code musterd}: reads the options, chooses the real clocks and randomness, and runs until it is told
 * to stop.
 */
public final class MusterdMain {
    private static final System.Logger LOG;

    static {
        // Must be set before the first logger exists. Not in a method of ShutdownLogManager: its superclass would read
        // the property first.
        System.setProperty("java.util.logging.manager", ShutdownLogManager.class.getName());
        LOG = System.getLogger(MusterdMain.class.getName());
    }

    /** A file in the run directory. The package creates it before it stops the daemon permanently. */
    private static final String STOP_CONTAINERS = "stop-containers";

    private MusterdMain() {}

    public static void main(String[] args) {
        DaemonOptions options = new DaemonOptions();
        CommandLine command = DaemonFile.parser(options);
        try {
            command.parseArgs(args);
        } catch (CommandLine.ParameterException e) {
            System.err.println("musterd: " + e.getMessage() + "\nTry 'musterd --help'.");
            System.exit(2);
        }
        if (options.help) {
            command.usage(System.out);
            return;
        }
        BuildFacts build = BuildFacts.read();
        if (options.version) {
            System.out.println("musterd " + build.version() + " (" + build.commit() + ")");
            return;
        }
        try {
            options = DaemonFile.withFile(args);
            if (options.validate) {
                options.notes.forEach(System.err::println);
                System.out.println("configuration OK");
                return;
            }
            LogLines.install(options.logLevel);
            options.notes.forEach(note -> LOG.log(System.Logger.Level.INFO, note));
            run(options, build);
        } catch (RuntimeException e) {
            fail(System.err, options, e);
            System.exit(1);
        }
    }

    private static void run(DaemonOptions options, BuildFacts build) {
        CarrierWatch.start(Duration.ofSeconds(1));
        FileChannel lock = lock(options.dataDir);
        NodeFiles.convert(options.dataDir, options.runDir);
        TimeAndRandomness sources = new TimeAndRandomness(
                InstantSource.system(), System::nanoTime, new SplittableRandom(), new SecureRandom());
        // First of all, because lookups are waiting. It is never closed: it answers until the process ends.
        SandboxResolver resolver = Host.startResolver(options, build, sources);
        LocalApi api = LocalApi.open(options);
        if (options.replaceDocker) {
            DockerLinks.make(Path.of(DockerDirectory.PATH), options.dataDir)
                    .forEach(problem -> LOG.log(System.Logger.Level.WARNING, problem));
        }
        Host host = new Host(options, build, resolver, sources, AddressGuard.isClone(options.dataDir));
        ClusterPart part = new ClusterPart(host);
        MetricsRoutes pages = new MetricsRoutes(host, part);
        RemoteApi remote = new RemoteApi(host, part, pages);
        DashboardSite dashboard = new DashboardSite(host, part, pages);
        MetricsSite metrics = new MetricsSite(options, pages);
        Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().name("stop").unstarted(() -> {
            dashboard.close();
            remote.close();
            metrics.close();
            stop(api, part, host, options.runDir.resolve(STOP_CONTAINERS));
            release(lock);
        }));
        api.serve(host, part, remote::problem, dashboard, pages);
        Systemd.ready();
        remote.start();
        metrics.start();
        dashboard.start();
        part.resume();
    }

    /**
     * Containers keep running, unless the host shuts down or the package is removed: then they are stopped gracefully.
     */
    private static void stop(LocalApi api, ClusterPart part, Host host, Path stopContainers) {
        boolean permanently = Files.exists(stopContainers);
        boolean down = permanently || Systemd.hostGoesDown();
        LOG.log(System.Logger.Level.INFO, down ? "stopping all containers too" : "stopping; containers keep running");
        api.close();
        try {
            if (!down) {
                host.worker().disconnectForRestart();
            } else if (!permanently) {
                host.worker().disconnectForShutdown();
            }
            part.close();
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.ERROR, "the connection to the cluster did not close cleanly", e);
        }
        if (down) {
            host.worker().stopContainers();
        }
        host.close();
        if (permanently) {
            host.worker().clearHost();
        }
    }

    /** Allows one daemon per data directory: a second one would treat the first one's containers as leftovers. */
    private static FileChannel lock(Path dataDir) {
        try {
            AtomicFiles.createDirectories(dataDir);
            FileChannel channel =
                    FileChannel.open(dataDir.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            if (channel.tryLock() == null) {
                throw new IllegalStateException("another musterd uses " + dataDir
                        + ": stop it. If it does not end even when killed, a frozen or failing disk holds it:"
                        + " thaw the disk, or reboot. For a second node on this host, choose another --data-dir");
            }
            return channel;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot use " + dataDir + " as data directory: " + e.getMessage(), e);
        }
    }

    private static void release(FileChannel lock) {
        try {
            lock.close();
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "the lock file: {0}", e.getMessage());
        }
    }

    private static void fail(PrintStream err, DaemonOptions options, RuntimeException e) {
        if (options.logLevel == System.Logger.Level.DEBUG) {
            e.printStackTrace(err);
        }
        err.println("musterd: " + ShownText.lines(e.getMessage() == null ? e.toString() : e.getMessage()));
    }
}
