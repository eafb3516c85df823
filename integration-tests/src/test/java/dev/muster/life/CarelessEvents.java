package dev.muster.life;

import static dev.muster.life.PlainLedgers.ALL;
import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.cluster.Run;
import dev.muster.life.PlainLedgers.Storage;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.IntConsumer;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * The events of the {@link PlainLedgers}, in shuffled rounds: commands of a user who reads no warning, and faults. Each meets
 * all databases, and begins and ends with all hosts up. Not thread-safe.
 */
final class CarelessEvents {
    /** What happens to the databases. */
    enum Kind {
        SCALE_TO_TWO,
        MISTYPED_MOUNT,
        START_FIRST,
        ROLLBACK,
        DRAIN,
        STOP_PRUNE_START,
        DEPLOY_ANEW,
        TASK_IS_KILLED,
        DAEMON_IS_KILLED,
        /** The host is back at once, and its daemon starts before its directories are mounted. */
        REBOOT,
        /** The host stays off until it counts as down. */
        POWER_CUT,
        HOST_IS_CUT_OFF
    }

    static final int ROUND = Kind.values().length;

    private static final List<String> CLIENTS = List.of("muster", "docker");
    private static final String SERVICES = ALL.stream().map(Storage::service).collect(Collectors.joining(" "));

    private final Life life;
    private final PlainLedgers ledgers;
    private final RandomGenerator random;
    private final List<Kind> round = new ArrayList<>();

    CarelessEvents(Life life, PlainLedgers ledgers, RandomGenerator random) {
        this.life = life;
        this.ledgers = ledgers;
        this.random = random;
    }

    void createAll() {
        ledgers.create(pick(Model.HOSTS));
        settle();
    }

    void next(int number) {
        if (round.isEmpty()) {
            round.addAll(List.of(Kind.values()));
            Collections.shuffle(round, random);
            // It spreads the databases over the hosts, and each fault then takes longer. So it ends the round.
            Collections.swap(round, 0, round.indexOf(Kind.DEPLOY_ANEW));
        }
        var kind = round.removeLast();
        var client = pick(CLIENTS);
        life.note(number + ". " + kind);
        switch (kind) {
            case SCALE_TO_TWO ->
                refuseEach(
                        "a second task of ",
                        (by, storage) -> life.type(by + " service scale -d " + storage.service() + "=2"));
            case MISTYPED_MOUNT -> refuseEach("no longer sees the data", this::deployWithTypo);
            case START_FIRST -> update(client, "start-first");
            case ROLLBACK -> rollBack(client);
            case DRAIN -> onEachHome(host -> drain(client, host));
            case STOP_PRUNE_START -> stopPruneAndStart(client);
            case DEPLOY_ANEW -> ledgers.deployAnew(client);
            case TASK_IS_KILLED -> ALL.forEach(this::killTask);
            case DAEMON_IS_KILLED -> onEachHome(this::killDaemon);
            case REBOOT -> onEachHome(this::reboot);
            case POWER_CUT -> onEachHome(this::cutPower);
            case HOST_IS_CUT_OFF -> onEachHome(this::cutOff);
        }
        settle();
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private void settle() {
        life.await(ledgers::check);
        life.await(life.freezes::settle);
        life.checkLogs();
    }

    private void onEachHome(IntConsumer event) {
        for (int host : ALL.stream().map(ledgers::host).distinct().toList()) {
            event.accept(host);
            settle();
        }
    }

    /** Docker's client deploys service by service, so only the refused one has to stay as it is. */
    private void refuseEach(String reason, BiFunction<String, Storage, Run> command) {
        for (var client : CLIENTS) {
            for (var storage : ALL) {
                var before = life.reported().specsAndTask(storage.service());
                var run = command.apply(client, storage);
                assertThat(run.exit()).as("%s", run).isNotZero();
                assertThat(run.err()).contains(storage.service(), reason, "To go ahead anyway");
                assertThat(life.reported().specsAndTask(storage.service()))
                        .as("%s after a refusal", storage.service())
                        .isEqualTo(before);
                settle();
            }
        }
    }

    private Run deployWithTypo(String client, Storage mistyped) {
        var right = ledgers.mount(mistyped);
        var wrong = right.isEmpty()
                ? "dbb:" + PlainLedgers.TARGET
                : pick(List.of(right.replace("db:", "dbb:"), right.replace("postgresql", "postgres")));
        life.note("    the file has " + wrong + " for " + mistyped.key());
        return ledgers.deploy(client, storage -> storage == mistyped ? wrong : ledgers.mount(storage));
    }

    private void update(String client, String order) {
        ledgers.order = order;
        ledgers.version++;
        ledgers.deploy(client).ok();
    }

    /** Half of the time, the update is still under way. */
    private void rollBack(String client) {
        update(client, pick(List.of("stop-first", "start-first")));
        if (random.nextBoolean()) {
            settle();
        }
        ALL.forEach(storage ->
                life.type(client + " service rollback -d " + storage.service()).ok());
        ledgers.version--;
    }

    private void drain(String client, int host) {
        life.type(client + " node update --availability drain node-" + host).ok();
        life.model.drained = host;
        life.await(ledgers::check);
        life.type(client + " node update --availability active node-" + host).ok();
        life.model.drained = Model.NO_HOST;
    }

    private void stopPruneAndStart(String client) {
        boolean scales = client.equals("docker");
        life.type(scales ? scale(0) : "muster service stop " + SERVICES).ok();
        for (int host : ALL.stream().map(ledgers::host).distinct().toList()) {
            life.await(() -> assertThat(life.cluster
                            .type(host, "docker ps --format '{{.Names}}'")
                            .lines())
                    .allMatch(name -> name.contains("-writer")));
            life.type(host, client + " container prune -f && " + client + " volume prune --all -f")
                    .ok();
        }
        life.type(scales ? scale(1) : "muster service start -d " + SERVICES).ok();
    }

    private static String scale(int replicas) {
        return ALL.stream()
                .map(storage -> storage.service() + "=" + replicas)
                .collect(Collectors.joining(" ", "docker service scale -d ", ""));
    }

    private void killTask(Storage storage) {
        var task = life.reported().runningTask(storage.service());
        life.type(ledgers.host(storage), "docker kill " + Reported.container(task))
                .ok();
    }

    /** The databases serve on, also after their node counts as down. */
    private void killDaemon(int host) {
        life.ledgerEvents.takeAway("kill", host);
        life.await(() ->
                assertThat(life.reported().nodes().findValuesAsText("State")).contains("down"));
        ALL.forEach(storage -> ledgers.writes(storage).awaitMore());
        life.ledgerEvents.bringBack();
    }

    private void reboot(int host) {
        life.ledgerEvents.takeAway("poweroff", host);
        life.ledgerEvents.bringBack();
        ledgers.mountDirectories(host);
    }

    private void cutPower(int host) {
        life.ledgerEvents.takeAway("poweroff", host);
        life.await(ledgers::check);
        life.cluster.powerOn();
        ledgers.mountDirectories(host);
        life.ledgerEvents.bringBack();
    }

    /** The host still reaches the shared directory, and each database there has a client beside it. */
    private void cutOff(int host) {
        life.freezes.allow(host);
        life.ledgerEvents.takeAway("partition", host);
        life.await(ledgers::check);
        life.ledgerEvents.bringBack();
    }
}
