package dev.muster.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.muster.cluster.Eventually;
import dev.muster.cluster.HostDirectories;
import dev.muster.cluster.OnCluster;
import dev.muster.cluster.Run;
import dev.muster.cluster.SwarmView;
import dev.muster.cluster.TaskView;
import dev.muster.cluster.TestCluster;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/**
 * Each {@link Kind} of mount, under each event, by each {@link Way} in. All services run side by side, and the rows happen to them
 * in this order. {@link Outcome} explains the cells. The tasks begin on host 2. Host 3 has the same directories, but empty.
 */
@OnCluster(managers = 1, workers = 2)
@Tag("group.data")
class MountsIT {
    private static final String WITH_DATA = """
        event                        NAMED    IMAGE    ANONYMOUS  LOCAL    SHARED   DEVICE   EXTERNAL
        create                       empty    empty    empty      empty    empty    empty    empty
        crash                        keeps    keeps    keeps      keeps    keeps    keeps    keeps
        update                       keeps    keeps    keeps      keeps    keeps    keeps    keeps
        roll back                    keeps    keeps    keeps      keeps    keeps    keeps    keeps
        update with start-first      keeps    keeps    keeps      keeps    keeps    keeps    keeps
        scale                        refused  refused  refused    refused  refused  refused  refused
        scale, accepted              two      two      two        two      two      two      two
        scale back                   one      one      one        one      one      one      one
        other source                 refused  refused  refused    refused  refused  refused  refused
        other source, accepted       empty    empty    empty      empty    empty    empty    empty
        first source, accepted       keeps    keeps    keeps      keeps    keeps    keeps    keeps
        stop                         none     none     none       none     none     none     none
        prune all volumes            none     none     none       none     none     none     none
        start                        keeps    keeps    keeps      keeps    keeps    keeps    keeps
        remove                       none     none     none       none     none     none     none
        create again                 keeps    empty    empty      keeps    keeps    keeps    keeps
        drain, no share elsewhere    waits    waits    waits      waits    waits    waits    waits
        the share is mounted         waits    waits    waits      waits    moves    waits    waits
        end of the drain             keeps    keeps    keeps      keeps    same     keeps    keeps
        reboot                       keeps    keeps    keeps      keeps    keeps    keeps    keeps
        cut off                      waits    waits    waits      waits    moves    waits    waits
        end of the cut               same     same     same       same     same     same     same
        power off, node rm           waits    waits    waits      waits    moves    waits    waits
        volume forget                other    empty    empty      other    same     other    waits
        """;

    /** These have no data of one task's own, so they are never refused and never wait. */
    private static final String CONTROLS = """
        event                        NONE      READONLY  SOCKET    TMPFS     UNCHANGED  SEVERAL
        update with start-first      overlaps  overlaps  overlaps  overlaps  runs       overlaps
        stop                         none      none      none      none      none       none
        prune all volumes            none      none      none      none      none       none
        remove                       none      none      none      none      none       none
        any other                    runs      runs      runs      runs      runs       runs
        """;

    private static final Set<String> REPLACE_ALL = Set.of(
            "crash",
            "update",
            "roll back",
            "update with start-first",
            "other source",
            "first source, accepted",
            "reboot");

    private static final List<Wanted> AT_FIRST = Stream.of(Kind.values())
            .flatMap(kind -> kind.ways().stream().map(way -> Wanted.atFirst(kind, way)))
            .toList();

    private final TestCluster cluster;
    private final HostDirectories directories;
    private final Commands commands;
    private final Scene scene;
    private boolean failed;

    MountsIT(TestCluster cluster) {
        this.cluster = cluster;
        this.directories = new HostDirectories(cluster);
        this.commands = new Commands(cluster);
        this.scene = new Scene(cluster);
    }

    @AfterAll
    void stopCounting() {
        scene.close();
    }

    @TestFactory
    Stream<DynamicTest> eachEventHasTheOutcomesOfItsRow() {
        prepareHosts();
        return rows(WITH_DATA)
                .skip(1)
                .map(List::getFirst)
                .map(event -> dynamicTest(event, () -> {
                    Assumptions.assumeFalse(
                            failed, "an earlier event has failed: the cluster is not as this one expects it");
                    failed = true;
                    if (Set.of("drain, no share elsewhere", "reboot", "cut off", "power off, node rm")
                            .contains(event)) {
                        gatherOnSecond();
                    }
                    scene.begin();
                    var answers = happen(event);
                    var services = commands.present().isEmpty() ? AT_FIRST : commands.present();
                    scene.require(
                            services.stream()
                                    .collect(Collectors.toMap(
                                            service -> service, service -> cell(event, service.kind()))),
                            answers,
                            REPLACE_ALL.contains(event));
                    failed = false;
                }));
    }

    private static Stream<List<String>> rows(String table) {
        return table.lines().map(line -> List.of(line.split(" {2,}", -1)));
    }

    private static Outcome cell(String event, Kind kind) {
        var table = WITH_DATA.contains(kind.name()) ? WITH_DATA : CONTROLS;
        int column = rows(table).findFirst().orElseThrow().indexOf(kind.name());
        var row = rows(table)
                .filter(cells -> List.of(event, "any other").contains(cells.getFirst()))
                .findFirst()
                .orElseThrow();
        return Outcome.valueOf(row.get(column).toUpperCase(Locale.ROOT));
    }

    /** Returns the answers to the services' commands, by service. */
    private Map<String, Run> happen(String event) {
        return switch (event) {
            case "create" -> commands.apply(AT_FIRST);
            case "create again" -> createAgain();
            case "update" -> commands.apply(all(Wanted::withOtherImage));
            case "roll back" -> commands.rollBack(all(Wanted::withOtherImage));
            case "update with start-first" ->
                commands.apply(all(service -> service.withOtherImage().startingFirst()));
            case "scale" -> tryEach(event, all(Wanted::scaled));
            case "scale, accepted" -> commands.applyAnyway(withData(Wanted::scaled));
            case "scale back" -> commands.apply(all(Wanted::scaledBack));
            case "other source" -> tryEach(event, all(service -> service.withOtherSource(true)));
            case "other source, accepted" -> {
                scene.remember();
                yield commands.applyAnyway(withData(service -> service.withOtherSource(true)));
            }
            case "first source, accepted" -> {
                scene.expectRemembered();
                yield commands.applyAnyway(all(service -> service.withOtherSource(false)));
            }
            case "stop" ->
                commands.stopOrStart(all(service -> service.withReplicas(0).withLabel("")));
            case "start" -> commands.stopOrStart(all(Wanted::scaledBack));
            case "remove" -> commands.remove(commands.present());
            default -> {
                happenToHosts(event);
                yield Map.of();
            }
        };
    }

    private void happenToHosts(String event) {
        switch (event) {
            case "crash" -> {
                availability(3, "active");
                scene.crash();
            }
            case "prune all volumes" -> {
                cluster.type(2, "muster volume prune --all --force && docker system prune --volumes --force")
                        .ok();
                cluster.type(3, "muster volume prune --all --force").ok();
            }
            case "drain, no share elsewhere" -> {
                directories.unmountShared(3);
                availability(2, "drain");
                scene.away(2, false);
            }
            case "the share is mounted" -> {
                assertThat(cluster.type(3, "find " + directories.shared() + " -type f")
                                .ok())
                        .isEmpty();
                directories.mountShared(3);
            }
            case "end of the drain" -> {
                availability(2, "active");
                scene.away(0, false);
            }
            case "reboot" -> {
                cluster.host("poweroff", 2);
                cluster.powerOn();
                directories.mount(2);
                cluster.host("start", 2);
            }
            case "cut off" -> {
                scene.awaitLeases();
                cluster.host("partition", 2);
                scene.away(2, true);
            }
            case "end of the cut" -> {
                cluster.heal();
                scene.away(0, false);
            }
            case "power off, node rm" -> {
                scene.awaitLeases();
                cluster.host("poweroff", 2);
                scene.away(2, false);
                Eventually.within(
                        Duration.ofMinutes(2),
                        () -> assertThat(new SwarmView(cluster).nodes(1)).contains("node-2 Down"));
                cluster.type(1, "docker node rm --force node-2").ok();
            }
            case "volume forget" ->
                cluster.type(1, "muster volume forget " + String.join(" ", scene.toForget()))
                        .ok();
            default -> throw new IllegalArgumentException(event);
        }
    }

    /** Those that start empty get host 2 again. The others have the choice, and must find their data. */
    private Map<String, Run> createAgain() {
        var empty = AT_FIRST.stream()
                .filter(service -> cell("create again", service.kind()) == Outcome.EMPTY)
                .toList();
        availability(3, "pause");
        var answers = new TreeMap<>(commands.apply(empty));
        empty.forEach(service -> Eventually.within(
                Duration.ofMinutes(2),
                () -> assertThat(TaskView.running(cluster, service.name())).hasSize(1)));
        availability(3, "active");
        answers.putAll(commands.apply(
                AT_FIRST.stream().filter(service -> !empty.contains(service)).toList()));
        return answers;
    }

    private List<Wanted> all(UnaryOperator<Wanted> change) {
        return commands.present().stream().map(change).toList();
    }

    private List<Wanted> withData(UnaryOperator<Wanted> change) {
        return all(change).stream()
                .filter(service -> WITH_DATA.contains(service.kind().name()))
                .toList();
    }

    /** A stack is refused as a whole, so the services that should be refused get a deploy of their own. */
    private Map<String, Run> tryEach(String event, List<Wanted> services) {
        var answers = new TreeMap<String, Run>();
        services.stream()
                .collect(Collectors.partitioningBy(service -> cell(event, service.kind()) == Outcome.REFUSED))
                .values()
                .forEach(part -> answers.putAll(commands.apply(part)));
        answers.values().stream().distinct().forEach(answer -> System.out.print(answer.err()));
        return answers;
    }

    private void availability(int host, String value) {
        cluster.type(1, "docker node update --availability " + value + " node-" + host)
                .ok();
    }

    /** Brings the tasks that can move to host 2, so that what happens to that host happens to all. */
    private void gatherOnSecond() {
        availability(3, "drain");
        scene.awaitNoneOn(3);
        availability(3, "active");
    }

    private void prepareHosts() {
        var sources = AT_FIRST.stream()
                .flatMap(service -> Stream.of(service, service.withOtherSource(true)))
                .collect(Collectors.groupingBy(
                        service -> service.kind() == Kind.SOCKET || service.kind() == Kind.EXTERNAL
                                ? service.kind()
                                : Kind.LOCAL,
                        Collectors.mapping(Wanted::source, Collectors.joining(" "))));
        var makeShared =
                "mkdir -p %1$s && cd %1$s && mkdir -p %2$s".formatted(directories.shared(), sources.get(Kind.LOCAL));
        // Also below the mount point, where a task would start if nothing kept it from it.
        cluster.type(1, makeShared).ok();
        for (int host = 2; host <= 3; host++) {
            directories.mount(host);
            cluster.type(host, makeShared).ok();
            cluster.type(
                            host,
                            "cd %s && mkdir %s && python3 -c '%s' %s"
                                    .formatted(
                                            directories.local(),
                                            sources.get(Kind.LOCAL),
                                            "import socket, sys\nfor name in sys.argv[1:]: socket.socket(socket.AF_UNIX).bind(name)",
                                            sources.get(Kind.SOCKET)))
                    .ok();
        }
        cluster.type(2, "for name in " + sources.get(Kind.EXTERNAL) + "; do docker volume create $name; done")
                .ok();
        availability(1, "drain");
        availability(3, "pause");
    }
}
