package dev.muster.life;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.life.Census.Container;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/**
 * Draws events, and applies each to the cluster and to the model. The kinds come in shuffled rounds, so a round has
 * each of them once. Choices depend on the seed alone, except for which host leads. Not thread-safe.
 */
final class Events {
    /** How many events of a round do not settle before the next begins. Fixed, because settling takes most time. */
    private static final int OVERLAPS = 6;

    /** They begin with all hosts up and settled, so they end a round, and meet what the other events have left. */
    private static final Set<EventKind> LAST_OF_ROUND = EnumSet.of(
            EventKind.ROUTE_IS_RENAMED,
            EventKind.STACK_GOES_BACK,
            EventKind.WORKER_FAILS_IN_PART,
            EventKind.LEDGER,
            EventKind.CHANGES_TAKE_AWAY,
            EventKind.MEMBERS_ARE_KEPT);

    /** A third of the ledger's kinds, because these events take longest. */
    private static final int OF_LEDGER = LedgerEvents.Kind.values().length / 3;

    static final int ROUND = EventKind.values().length - 1 + OF_LEDGER;

    private final Life life;
    private final Model model;
    private final SplittableRandom seeds;
    private final List<EventKind> round = new ArrayList<>();
    private Set<EventKind> overlapping = Set.of();

    /** The services whose containers the events since the last settled state may have replaced. */
    private final Set<Service> touched = EnumSet.noneOf(Service.class);

    private List<Container> settledContainers = List.of();
    private RandomGenerator random;
    private int lastVersion;
    private boolean settled;

    /** Whether the commands of this event wait for their tasks, so that their exit codes are promises. */
    private boolean waits;

    Events(Life life, SplittableRandom seeds) {
        this.life = life;
        this.model = life.model;
        this.seeds = seeds;
        this.random = seeds.split();
    }

    void createAll() {
        life.note("the start: create everything");
        life.floating.create();
        Service.OF_COMMANDS.forEach(this::create);
        deployStack();
        runAlone();
        life.releases.create();
        life.ledger.create();
        life.project.up();
        life.routes.trustRoot();
        settle();
    }

    void next(int number) {
        random = seeds.split();
        if (round.isEmpty()) {
            round.addAll(EnumSet.complementOf(EnumSet.copyOf(LAST_OF_ROUND)));
            Collections.shuffle(round, seeds);
            overlapping = EnumSet.copyOf(round.subList(0, OVERLAPS));
            Collections.shuffle(round, seeds);
            round.addAll(
                    0, List.of(EventKind.WORKER_FAILS_IN_PART, EventKind.STACK_GOES_BACK, EventKind.ROUTE_IS_RENAMED));
            round.addAll(0, Collections.nCopies(OF_LEDGER, EventKind.LEDGER));
            round.addAll(0, List.of(EventKind.MEMBERS_ARE_KEPT, EventKind.CHANGES_TAKE_AWAY));
        }
        EventKind kind = round.removeLast();
        boolean overlaps = overlapping.contains(kind);
        life.note(number + ". " + kind + (overlaps ? ", and the next event follows at once" : ""));
        // A host stays away for two events on average.
        if (random.nextBoolean() && !model.allHostsActive()) {
            bringHostsBack();
        }
        waits = settled && !overlaps;
        apply(kind);
        settled = false;
        if (!overlaps && kind != EventKind.LEDGER) {
            settle();
        }
    }

    void restoreHosts() {
        bringHostsBack();
        settle();
    }

    private void apply(EventKind kind) {
        switch (kind) {
            case TASK_EXITS -> tasks().signal(pick(List.of(Service.values())), pick(List.of("TERM", "USR1")));
            case TASK_IS_KILLED -> tasks().signal(pick(List.of(Service.values())), "KILL");
            case TASK_IS_UNHEALTHY -> tasks().makeUnhealthy();
            case TASK_IS_PAUSED -> pauseAndResume();
            case UPDATE -> update(changeable());
            case UPDATE_THAT_CANNOT_WORK -> updateInVain(changeable());
            case ROLLBACK -> updateAndRollBack(changeable());
            case NEW_SECRET -> replaceSecret();
            case SCALE -> scale(pick(List.of(Service.WEB, Service.ECHO, Service.DB)));
            case CREATE_AGAIN -> createAgain(pick(List.of(Service.values())));
            case REDEPLOY -> redeploy();
            case DRAIN -> drain();
            case DAEMON_RESTARTS -> restartDaemon("stop", pick(model.poweredHosts()));
            case DAEMON_IS_KILLED -> restartDaemon("kill", pick(model.poweredHosts()));
            case LEADER_CHANGES ->
                restartDaemon(pick(List.of("stop", "kill")), life.reported().leader());
            case POWER_CUT -> cutPower();
            case ROUTE_IS_RENAMED -> renameRoute();
            case STACK_GOES_BACK -> followAndRollBack();
            case WORKER_FAILS_IN_PART -> new FailingWorker(life).failAndRecover();
            case CHANGES_TAKE_AWAY -> {
                restoreHosts();
                touchAll();
                new Losses(life).endBackupsUnseen();
                new Losses(life).goBackToSecret();
            }
            case MEMBERS_ARE_KEPT -> {
                restoreHosts();
                touchAll();
                new Maintenance(life).keepUnhealthyTask();
                new Maintenance(life).drainTwoHosts();
            }
            case LEDGER -> {
                touched.addAll(List.of(Service.values()));
                life.alerts.disturbed();
                life.ledgerEvents.next();
            }
        }
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    /** Also checks that the events have left the containers of other services alone. */
    private void settle() {
        var containers = life.settle();
        var untouched = settledContainers.stream()
                .filter(container -> !touched.contains(container.service()))
                .toList();
        assertThat(untouched).as("containers that no event has touched").isSubsetOf(containers);
        settledContainers = containers;
        life.alerts.settled(touched);
        touched.clear();
        settled = true;
        life.releases.nextStep();
    }

    private void touchAll() {
        life.releases.mayLoseTasks();
        life.alerts.disturbed();
        touched.addAll(List.of(Service.values()));
    }

    // Tasks

    private TaskEvents tasks() {
        return new TaskEvents(life, touched, random, settled);
    }

    /** While it is paused, its node says so, also after a restart of the daemon. Then the same container goes on. */
    private void pauseAndResume() {
        if (!settled) {
            settle();
        }
        var container = pick(life.census().of(pick(List.of(Service.ECHO, Service.EDGE))));
        life.type(container.host(), "muster pause " + container.id()).ok();
        if (random.nextBoolean()) {
            restartDaemon("stop", container.host());
        }
        life.await(() -> assertThat(life.cluster
                        .type(model.manager(), "muster service ps --no-trunc " + container.service())
                        .ok())
                .contains("is paused"));
        life.type(container.host(), "muster unpause " + container.id()).ok();
    }

    // Services

    /** A service of which all tasks can run. */
    private Service changeable() {
        return pick(Service.OF_COMMANDS.stream().filter(this::canRun).toList());
    }

    private boolean canRun(Service service) {
        return model.allHostsActive() || !(service.hasVolume() || service == Service.SHOP_APP);
    }

    /** Runs {@code muster VERB ARGUMENTS}. If it waits, the tasks must run at the moment when it returns. */
    private void change(String verb, String arguments, List<Service> services) {
        boolean waiting = waits && services.stream().allMatch(this::canRun);
        touched.addAll(services);
        life.type("muster " + verb + " --detach=" + !waiting + " " + arguments).ok();
        if (!waiting) {
            model.updating.addAll(services);
            return;
        }
        var census = life.census();
        for (Service service : services) {
            assertThat(census.of(service))
                    .as("%s, when '%s' has returned 0", service, verb)
                    .filteredOn(container -> service == Service.PLAIN || container.version() == model.version(service))
                    .hasSizeGreaterThanOrEqualTo(model.desired(service));
        }
    }

    private void create(Service service) {
        String replicas = model.replicas.containsKey(service) ? "--replicas " + model.desired(service) + " " : "";
        String route = service == Service.WEB ? "--label " + Routes.label(model.routeName) + " " : "";
        change("service create -q", replicas + route + service.arguments(model.version(service)), List.of(service));
    }

    /** Two tasks at once would share a volume or a host's port, so those services stop first. */
    private String order(Service service) {
        boolean startFirst = random.nextBoolean() && service != Service.DB && service != Service.EDGE;
        return "--update-order " + (startFirst ? "start-first " : "stop-first ");
    }

    private void update(Service service) {
        model.versions.put(service, ++lastVersion);
        change(
                "service update -q",
                order(service) + "--env-add VERSION=" + lastVersion + " " + service,
                List.of(service));
    }

    private void updateAndRollBack(Service service) {
        int before = model.version(service);
        update(service);
        model.versions.put(service, before);
        change("service rollback -q", "" + service, List.of(service));
    }

    /** The old tasks run on, nothing says that the update has worked, and a rollback ends it. */
    private void updateInVain(Service service) {
        if (!settled) {
            settle();
        }
        var mistakes = new ArrayList<>(List.of("--no-resolve-image --image myapi:missing", "--user missing"));
        // A global service rightly leaves the nodes that do not meet its constraint.
        if (service != Service.EDGE) {
            mistakes.add("--constraint-add node.labels.missing==yes");
        }
        String mistake = pick(mistakes);
        String options = order(service) + "--update-failure-action " + pick(List.of("pause ", "continue ")) + mistake;
        life.updateWithoutSuccess(service, options);
        model.failedUpdates.add(service);
        settle();
        if (mistake.startsWith("--constraint")) {
            assertThat(life.type("muster service ls -f name=" + service).ok()).contains("(update waiting)");
        }
        model.failedUpdates.clear();
        change("service rollback -q", "" + service, List.of(service));
    }

    private void replaceSecret() {
        model.secret = "secret-" + ++lastVersion;
        life.type("printf " + model.secret + " >/run/token").ok();
        change("secret update -q", "token /run/token", List.of(Service.WEB, Service.DB));
    }

    private void renameRoute() {
        if (!settled || !model.allHostsActive()) {
            restoreHosts();
        }
        life.routes.rename("web-" + ++lastVersion + ".routes.test");
    }

    private void scale(Service service) {
        int replicas = 1 + (model.desired(service) + random.nextInt(2)) % 3;
        if (random.nextInt(3) == 0) {
            model.replicas.put(service, 0);
            change("service scale", service + "=0", List.of(service));
        }
        model.replicas.put(service, replicas);
        change("service scale", service + "=" + replicas, List.of(service));
    }

    private void createAgain(Service service) {
        if (service == Service.ALONE) {
            if (model.off != Model.WORKER) {
                life.type(Model.WORKER, "muster rm -f alone").ok();
                runAlone();
            }
        } else if (Service.OF_STACK.contains(service)) {
            // A new app would rightly wait for a cache that cannot start.
            if (!model.allHostsActive()) {
                restoreHosts();
            }
            life.type("muster stack rm shop").ok();
            deployStack();
        } else {
            life.type("muster service rm " + service).ok();
            create(service);
        }
    }

    private void runAlone() {
        touched.add(Service.ALONE);
        life.type(Model.WORKER, "muster run -d " + Service.ALONE.arguments(0)).ok();
    }

    private void redeploy() {
        // An app that has just lost its host would rightly wait for the update of a cache that cannot start.
        if (!settled && !model.allHostsActive()) {
            settle();
        }
        lastVersion++;
        Service.OF_STACK.forEach(service -> model.versions.put(service, lastVersion));
        deployStack();
        if (model.off != Model.WORKER) {
            life.project.down();
            life.project.up();
        }
    }

    private void followAndRollBack() {
        var deploy = life.followed.follow(++lastVersion);
        life.followed.awaitSuccess();
        life.followed.planAndUnfollow(deploy);
        change("stack rollback -q", "--to " + deploy + " shop", Service.OF_STACK);
    }

    private void deployStack() {
        change(
                "stack deploy -q",
                "-c - shop <<'END'\n" + Service.stackFile(model.version(Service.SHOP_APP)) + "END",
                Service.OF_STACK);
    }

    // Hosts

    private void drain() {
        if (!model.allHostsActive() || touched.containsAll(Service.OF_STACK)) {
            restoreHosts();
        }
        touchAll();
        model.drained = pick(Model.HOSTS);
        life.type("muster node update --availability drain node-" + model.drained)
                .ok();
    }

    private void cutPower() {
        if (!model.allHostsActive() || touched.containsAll(Service.OF_STACK)) {
            restoreHosts();
        }
        touchAll();
        model.off = pick(Model.HOSTS);
        life.host("poweroff", model.off);
        life.awaitLeader();
    }

    private void bringHostsBack() {
        if (model.off != Model.NO_HOST) {
            life.host("start", model.off);
            model.off = Model.NO_HOST;
            life.awaitLeader();
        }
        if (model.drained != Model.NO_HOST) {
            life.type("muster node update --availability active node-" + model.drained)
                    .ok();
            model.drained = Model.NO_HOST;
        }
        // Updates that waited for the host go on.
        touched.addAll(List.of(Service.DB, Service.SHOP_CACHE, Service.SHOP_APP));
        model.updating.addAll(List.of(Service.DB, Service.SHOP_CACHE, Service.SHOP_APP));
        settled = false;
    }

    /** A daemon that stops in order keeps its tasks. One that is killed may come back after its node counts as down. */
    private void restartDaemon(String how, int host) {
        if (how.equals("kill")) {
            touchAll();
        }
        life.host(how, host);
        life.startDaemon(host);
        life.awaitLeader();
    }
}
