package dev.muster.life;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.cluster.BackupServer;
import dev.muster.cluster.Eventually;
import dev.muster.cluster.HostContents;
import dev.muster.cluster.ReadOnly;
import dev.muster.cluster.Run;
import dev.muster.cluster.TestCluster;
import dev.muster.host.Sleep;
import dev.muster.life.Census.Container;
import dev.muster.releases.Outside;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Runs one life on a new cluster of three managers and a worker, and checks the promises. Not thread-safe. */
final class Life {
    static final String DAEMON_OPTIONS = "--socket-link /run/docker.sock";

    /** A lost host takes longest: an election, twice its heartbeat limit, a restart delay and a health check. */
    private static final Duration SETTLE = Duration.ofMinutes(3);

    private static final Duration REPORT_EVERY = Duration.ofSeconds(30);
    private static final Duration BETWEEN_CHECKS = Duration.ofSeconds(1);
    private static final Duration WATCH_UPDATE = Duration.ofSeconds(12);

    /** Between two settled states, a warning that occurs more often than this is repeated without end. */
    private static final int MAX_SAME_WARNINGS = 10;

    /** Only a few events lie between two settled states, and each pauses an update once at most. */
    private static final int MAX_RESUMES = 8;

    private static final String SET_UP = """
        set -e
        muster network create --attachable front
        muster network create --opt encrypted --ipv6 back
        muster config create probe $PROBE
        printf $SECRET | muster secret create token -
        """;

    final TestCluster cluster;
    final Model model = new Model();
    final Disks disks = new Disks(this);
    final Project project = new Project(this);
    final Routes routes = new Routes(this);
    final FloatingIp floating = new FloatingIp(this);
    final Releases releases = new Releases(this);
    final Failovers failovers = new Failovers(this);
    final Freezes freezes;
    final Ledger ledger;
    final LedgerEvents ledgerEvents;
    final Alerts alerts;
    final FollowedStack followed;
    private final Outside servers;
    private final BackupServer backups;
    private final long seed;
    private final LongSupplier nanos;
    private final Consumer<String> progress;
    private final List<String> journal = new ArrayList<>();
    private final Map<Integer, Integer> checkedLogLines = new HashMap<>();
    private final Probe outside;
    private int daemonStarts;

    Life(TestCluster cluster, long seed, LongSupplier nanos, Consumer<String> progress) {
        this.cluster = cluster;
        this.seed = seed;
        this.freezes = new Freezes(cluster);
        this.backups = new BackupServer(cluster);
        this.servers = new Outside(cluster);
        this.alerts = new Alerts(this, servers);
        this.followed = new FollowedStack(this, servers);
        this.ledger = new Ledger(this, backups);
        this.ledgerEvents = new LedgerEvents(this, backups, new SplittableRandom(~seed));
        this.nanos = nanos;
        this.progress = progress;
        this.outside = new Probe("outside", cluster.dir().resolve("outside/probe.sock"));
    }

    /** A life with all services and events. */
    void run(int count) {
        live("", count, ledger::counts, () -> {
            try (var _ = cluster.outsideInBackground("exec python3 " + Probe.PROGRAM + " " + outside.socket())) {
                Gpus.install(cluster);
                openDashboard();
                var empty = Model.HOSTS.stream()
                        .map(host -> HostContents.of(cluster, host))
                        .toList();
                cluster.type(1, SET_UP.replace("$PROBE", "" + Probe.PROGRAM).replace("$SECRET", model.secret))
                        .ok();
                var events = new Events(this, new SplittableRandom(seed));
                alerts.turnOn();
                events.createAll();
                for (int number = 1; number <= count; number++) {
                    events.next(number);
                }
                events.restoreHosts();
                await(releases::checkDueTimes);
                alerts.turnOff();
                removeAll(empty);
            }
        });
    }

    /** A life of the ledger alone. */
    void runLedger(int count) {
        live(" --ledger", count, ledger::counts, () -> {
            alerts.turnOn();
            ledger.create();
            ledgerEvents.settle();
            // The first standby copy may be older than the table.
            type("muster volume backup " + Ledger.VOLUME).ok();
            for (int number = 1; number <= count; number++) {
                note(number + ". " + EventKind.LEDGER);
                ledgerEvents.next();
            }
        });
    }

    /** A life of databases without labels. */
    void runPlainLedgers(int count) {
        var ledgers = new PlainLedgers(this);
        live(" --ledger --no-labels", count, ledgers::counts, () -> {
            var events = new CarelessEvents(this, ledgers, new SplittableRandom(seed));
            events.createAll();
            for (int number = 1; number <= count; number++) {
                events.next(number);
            }
        });
    }

    /** Throws at the first broken promise, with the seed and the events so far. */
    private void live(String options, int count, Supplier<String> counts, Runnable events) {
        String origin = "seed %1$d (deploy/life.sh%3$s --seed %1$d --events %2$d)".formatted(seed, count, options);
        progress.accept(origin);
        try (backups;
                servers;
                freezes) {
            freezes.start();
            disks.create();
            events.run();
            progress.accept("the ledger: " + counts.get());
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError(
                    origin + ": " + e.getMessage() + "\nthe events:\n" + String.join("\n", journal), e);
        }
    }

    /** It stays open, and each host then keeps containers away from its ports. */
    private void openDashboard() {
        cluster.type(1, "muster dashboard").ok();
        for (int host : Model.HOSTS) {
            await(() -> assertThat(cluster.type(host, "nft list ruleset | grep -ow 9377")
                            .lines())
                    .hasSize(Model.MANAGERS));
        }
    }

    void note(String line) {
        journal.add(line);
        progress.accept(line);
    }

    /** Types a command on a manager. */
    Run type(String line) {
        return type(model.manager(), line);
    }

    Run type(int host, String line) {
        note("    node-" + host + "# " + line.lines().findFirst().orElseThrow());
        return cluster.type(host, line);
    }

    /** The command must fail or keep waiting. Its time counts from the start of the update, which may be late. */
    void updateWithoutSuccess(Service service, String options) {
        String line = "muster service update -q " + options + " " + service;
        note("    node-" + model.manager() + "# " + line);
        try (var update = cluster.typeInBackground(model.manager(), line)) {
            await(() -> assertThat(reported().updateState(service))
                    .as("the update of %s: %s", service, update.out())
                    .isIn("updating", "paused"));
            if (update.endsWithin(WATCH_UPDATE)) {
                assertThat(update.awaitExit(Duration.ZERO))
                        .as("%s: %s", line, update.out())
                        .isNotZero();
            }
        }
    }

    void host(String verb, int host) {
        note("    cluster.sh " + verb + " " + host);
        alerts.disturbed();
        if (verb.equals("poweroff")) {
            failovers.hostIsLost(host);
        }
        cluster.host(verb, host);
    }

    /** Every second start is without the BPF shortcuts, so hosts differ, and each changes while its containers run. */
    void startDaemon(int host) {
        String options = ++daemonStarts % 2 == 0 ? "" : "--no-bpf-shortcuts";
        note("    cluster.sh start " + host + " " + options);
        cluster.start(host, options);
    }

    Census census() {
        return Census.take(cluster);
    }

    Reported reported() {
        return Reported.by(cluster, model.manager());
    }

    /** Waits until all promises hold at once, and returns the containers of that moment. */
    List<Container> settle() {
        var containers = new ArrayList<Container>();
        settleLedger();
        // Otherwise, the warning that the database would not fail over again stays for an hour.
        if (model.allHostsActive() && failovers.hasFailedOverWithin(Failovers.PAUSE)) {
            ledgerEvents.deployAnew();
            settleLedger();
        }
        ledger.payOwedBackup();
        awaitPromises(
                this::resumes, reported -> containers.addAll(check(reported).containers()));
        model.updating.clear();
        checkLogs();
        return containers;
    }

    void settleLedger() {
        awaitPromises(reported -> ledger.resume(reported).stream().toList(), ledger::check);
        failovers.settle();
        checkLogs();
    }

    /** Waits until the promises hold, and meanwhile resumes what an operator would. */
    private void awaitPromises(Function<Reported, List<Runnable>> toResume, Consumer<Reported> promises) {
        for (int resumed = 0; ; resumed++) {
            assertThat(resumed).as("how often updates were resumed").isLessThan(MAX_RESUMES);
            var resumes = new ArrayList<Runnable>();
            await(() -> {
                var reported = reported();
                resumes.addAll(toResume.apply(reported));
                if (resumes.isEmpty()) {
                    promises.accept(reported);
                }
            });
            if (resumes.isEmpty()) {
                return;
            }
            resumes.forEach(Runnable::run);
        }
    }

    /** Commands need a leader, and the worker needs its session to put a container into a network. */
    void awaitLeader() {
        await(() -> assertThat(reported().leader()).isIn(model.poweredHosts()));
    }

    /** Unlike {@link Eventually}, counts the time of the checks, and reports what it is still waiting for. */
    void await(Runnable assertions) {
        long start = nanos.getAsLong();
        Duration report = REPORT_EVERY;
        while (true) {
            try {
                ReadOnly.run(assertions);
                return;
            } catch (AssertionError broken) {
                var waited = Duration.ofNanos(nanos.getAsLong() - start);
                if (waited.compareTo(report) > 0) {
                    progress.accept("    not yet: "
                            + String.valueOf(broken.getMessage()).replaceAll("\\s+", " "));
                    report = report.plus(REPORT_EVERY);
                }
                if (waited.compareTo(SETTLE) > 0) {
                    throw new AssertionError(
                            "still wrong after " + SETTLE.toSeconds() + " s: " + broken.getMessage(), broken);
                }
            }
            Sleep.sleep(BETWEEN_CHECKS);
        }
    }

    /** The cheap checks come first. */
    private Census check(Reported reported) {
        var census = census();
        var tasks = new TaskPromises(model, census, reported, disks);
        var statements = new Statements(cluster, model, census);
        tasks.check();
        statements.checkTasks(reported, tasks);
        releases.check(census, reported);
        new NetworkPromises(cluster, model, census).check(outside);
        project.check();
        floating.check();
        routes.check(census);
        statements.checkLists(reported);
        statements.checkNodeCalls();
        alerts.check(census, tasks, reported, statements.checkHeadline(releases.onTrial(), ledger.canRun()));
        assertThat(census()).as("the containers after the checks").isEqualTo(census);
        return census;
    }

    /** An update rightly pauses when a later event ends one of its new tasks. An operator then resumes it. */
    private List<Runnable> resumes(Reported reported) {
        var resumes = new ArrayList<Runnable>();
        for (Service service : model.updating) {
            if (reported.updateState(service).endsWith("paused")) {
                resumes.add(() -> type("muster service update -d " + service).ok());
            }
        }
        releases.resume(reported).ifPresent(resumes::add);
        ledger.resume(reported).ifPresent(resumes::add);
        resumes.addAll(alerts.dismissals());
        return resumes;
    }

    void checkLogs() {
        cluster.requireCleanLogs();
        cluster.daemonLogs().forEach((host, log) -> {
            var fresh = log.after(checkedLogLines.getOrDefault(host, 0));
            assertThat(fresh.warningsMoreOftenThan(MAX_SAME_WARNINGS))
                    .as("repeated warnings of node-%d", host)
                    .isEmpty();
            checkedLogLines.put(host, log.lines().size());
        });
    }

    private void removeAll(List<HostContents> empty) {
        note("the end: remove everything");
        type(Model.WORKER, "muster rm -f alone").ok();
        floating.remove();
        project.down();
        type("muster stack rm shop books &&  muster service rm $(muster service ls -q)")
                .ok();
        await(() -> assertThat(census().containers()).isEmpty());
        type("muster network rm front back && muster secret rm token && muster config rm probe")
                .ok();
        for (int host : Model.HOSTS) {
            routes.awaitNoProxy(host);
            await(() -> assertThat(HostContents.of(cluster, host).changesSince(empty.get(host - 1)))
                    .as("left on node-%d", host)
                    .isEmpty());
        }
        checkLogs();
    }
}
