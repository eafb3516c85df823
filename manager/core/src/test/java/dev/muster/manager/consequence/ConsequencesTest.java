package dev.muster.manager.consequence;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.TextFormat;
import dev.muster.api.Service;
import dev.muster.api.ServiceSpec;
import dev.muster.api.UpdateStatus;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConsequencesTest {
    private static final String BACKUP = "volume { labels { key: 'muster.backup' value: '@daily' } }";

    /** It is stopped, so that no task changes. */
    private static Service service(String name, String route, String rest) {
        var service = Service.newBuilder().setId(name);
        service.getStoppedBuilder();
        try {
            service.setSpec(TextFormat.parse(rest, ServiceSpec.class));
        } catch (TextFormat.ParseException e) {
            throw new AssertionError(e);
        }
        var annotations = service.getSpecBuilder().getAnnotationsBuilder().setName(name);
        var routes = route.isEmpty() ? List.<String>of() : List.of(route.split(" "));
        routes.forEach(one -> annotations.putLabels("muster.route." + routes.indexOf(one), one));
        return service.build();
    }

    private static Service mounting(String name, int replicas, String mount) {
        return service(
                name,
                "",
                "replicated { replicas: %d } task { container { %s } }"
                        .formatted(replicas, mount.isEmpty() ? "" : "mounts { " + mount + " }"));
    }

    private static ClusterState state(List<Service> services) {
        var changes = new ChangeSetBuilder(Instant.EPOCH, "test");
        services.forEach(changes::create);
        return changes.appliedTo(ClusterState.EMPTY);
    }

    private static List<Service> failingOver(String maxLoss) {
        return List.of(service(
                "db",
                "",
                maxLoss.isEmpty() ? "" : "annotations { labels { key: 'muster.failover' value: '" + maxLoss + "' } }"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            5m | "" | ! db no longer fails over: if its node is down, its task waits for its volume or is replaced like any other
            5m | 1h | ! db may lose 60 min of writes in a failover, instead of 5 min
            5m | 1m | ""
            "" | 5m | ""
            """)
    void failovers(String before, String after, String expected) {
        assertThat(said(failingOver(before), failingOver(after))).isEqualTo(expected);
    }

    private static String said(List<Service> before, List<Service> after) {
        return String.join(
                "; ",
                Consequences.between(state(before), state(after), Instant.EPOCH).stream()
                        .map(one -> (one.getLoss() ? "! " : "") + one.getText())
                        .toList());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            a.test                                | ""                      | ! a.test is no longer served
            ""                                    | a.test                  | a.test is routed to web, for everybody
            a.test,users=u,allow=10.0.0.0/8       | a.test                  | ! a.test no longer asks for a password; ! a.test is open to all addresses
            a.test                                | a.test,allow=10.0.0.0/8 | ! a.test is for clients in 10.0.0.0/8 instead of everybody
            a.test                                | a.test,tls=off          | ! a.test loses HTTPS
            a.test a.test/admin,users=u           | a.test                  | ! a.test/admin no longer asks for a password; a.test/admin is served by the route a.test
            a.test                                | a.test,sticky=true      | ""
            other.test/api                        | ""                      | ! other.test/api leads to other instead of web
            b.other.test                          | ""                      | ! b.other.test leads to other instead of web
            """)
    void routes(String before, String after, String expected) {
        var other = service("other", "other.test *.other.test,tls=internal", "");

        assertThat(said(List.of(other, service("web", before, "")), List.of(other, service("web", after, ""))))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            ports { published_port: 8080 }                       | ""                             | ! port 8080 is no longer published
            ports { published_port: 53 protocol: PROTOCOL_UDP }  | ports { published_port: 53 }   | ! port 53/udp is no longer published
            ports { published_port: 2 } ports { published_port: 1 } ports { published_port: 4 } | "" | ! ports 1-2 are no longer published; ! port 4 is no longer published
            ports { published_port: 80 host_ip: '127.0.0.1' }    | ports { published_port: 80 }   | ! port 80 is published on all addresses instead of 127.0.0.1
            ports { published_port: 80 target_port: 1 }          | ports { published_port: 80 }   | ""
            ports { target_port: 80 }                            | ""                             | ! port 30000 is no longer published
            ports { target_port: 80 }                            | ports { published_port: 30000 } | ""
            ports { target_port: 81 }                            | ""                             | ! port 81 of web is no longer published
            """)
    void ports(String before, String after, String expected) {
        var old = service("web", "", "endpoint { " + before + " }").toBuilder();
        old.getEndpointBuilder().addPortsBuilder().setTargetPort(80).setPublishedPort(30000);

        assertThat(said(List.of(old.build()), List.of(service("web", "", "endpoint { " + after + " }"))))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            type: VOLUME source: 'a' target: '/d' | type: VOLUME source: 'b' target: '/d/' | ! db starts on another volume (b) at /d, and no longer sees the data in a
            type: VOLUME source: 'a' target: '/d' | ""                                     | ! db starts without a volume at /d, and no longer sees the data in a
            type: VOLUME source: 'a' target: '/d' | type: VOLUME source: 'a' target: '/d' volume { subpath: 'x' } | ! db starts on another volume (a/x) at /d, and no longer sees the data in a
            type: VOLUME source: 'a' target: '/d' | type: VOLUME source: 'a' target: '/d' volume { labels { key: 'muster.start-empty' value: 'true' } } | ! db may start on another node, where a is empty
            source: '/srv/a' target: '/d'         | source: '/srv/b' target: '/d'          | ! db starts on another host path (/srv/b) at /d, and no longer sees the data in /srv/a
            source: '/srv/a' target: '/d'         | ""                                     | ! db starts without a volume at /d, and no longer sees the data in /srv/a
            type: VOLUME source: 'a' volume { driver { options { key: 'device' value: ':/a' } } } | type: VOLUME source: 'a' volume { driver { options { key: 'device' value: ':/b' } } } | ! db gets other options for a, so it cannot start on a node that has the volume with the earlier ones. Give it a new name
            source: '/run/a' target: '/d'         | ""                                     | ""
            type: VOLUME source: 'a' target: '/d' read_only: true | ""                     | db no longer reads a at /d
            """)
    void mounts(String before, String after, String expected) {
        assertThat(said(List.of(mounting("db", 1, before)), List.of(mounting("db", 1, after))))
                .isEqualTo(expected);
    }

    @Test
    void goingBackFromOptionsWithWhichAnUpdateHasPausedIsNoLoss() {
        var mount = "type: VOLUME source: 'a' volume { driver { options { key: 'device' value: '%s' } } }";
        var working = mounting("db", 1, mount.formatted(":/a"));
        var paused = mounting("db", 1, mount.formatted(":/b")).toBuilder().setPreviousSpec(working.getSpec());
        paused.getUpdateStatusBuilder().setState(UpdateStatus.State.PAUSED);

        assertThat(said(List.of(paused.build()), List.of(working))).isEmpty();
    }

    @Test
    void aNewServiceIsNotTakenForARemovedOne() {
        var mount = "type: VOLUME source: '{{.Service.Name}}-data' target: '/d' " + BACKUP;

        assertThat(said(List.of(mounting("db", 1, mount)), List.of(mounting("pg", 1, mount))))
                .isEqualTo(
                        "! db-data is no longer backed up; ! service db is removed; db-data keeps its data, but is no longer used by db");
    }

    @Test
    void aRenamedServiceThatKeepsItsVolumesLosesNoData() {
        var mount = "type: VOLUME source: 'data-{{.Task.Slot}}' target: '/d' " + BACKUP;

        assertThat(said(List.of(mounting("db", 2, mount)), List.of(mounting("pg", 2, mount))))
                .isEqualTo("! service db is removed");
    }

    @Test
    void fewerReplicasEndNoBackupsButALostLabelEndsThoseOfEachSlot() {
        var mount = "type: VOLUME source: 'data-{{.Task.Slot}}' target: '/d' ";
        var before = List.of(mounting("db", 2, mount + BACKUP));

        assertThat(said(before, List.of(mounting("db", 1, mount + BACKUP)))).doesNotContain("backed up");
        assertThat(said(before, List.of(mounting("db", 2, mount))))
                .isEqualTo("! data-1 is no longer backed up; ! data-2 is no longer backed up");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            muster.backup  | @hourly | @yearly | ! data is backed up less often: @yearly instead of @hourly
            muster.backup  | @daily  | @hourly | ""
            muster.standby | 20s     | 2h      | ! data gets a standby copy only every 2 h
            muster.standby | 2h      | 20s     | ""
            """)
    void rarerCopiesAreALoss(String label, String old, String now, String expected) {
        var mount = "type: VOLUME source: 'data' target: '/d' volume { labels { key: '" + label + "' value: '";

        assertThat(said(
                        List.of(mounting("db", 1, mount + old + "' } }")),
                        List.of(mounting("db", 1, mount + now + "' } }"))))
                .isEqualTo(expected);
    }

    @Test
    void backupsGoOnWhileAnotherServiceAsksForThem() {
        var mount = "type: VOLUME source: 'data' target: '/d' ";
        var other = mounting("report", 1, mount + BACKUP);

        assertThat(said(List.of(other, mounting("db", 1, mount + BACKUP)), List.of(other, mounting("db", 1, mount))))
                .isEmpty();
    }
}
