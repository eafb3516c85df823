package dev.muster.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.ListStorageResponse;
import dev.muster.api.StorageResponse;
import dev.muster.api.call.ControlCalls;
import dev.muster.api.call.StorageCalls;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class VolumeCommandsTest {

    @AutoClose
    private final FakeDaemon daemon = FakeDaemon.start();

    @Test
    void createsAVolumeWithTheOptionsOfItsDriver() {
        daemon.json("/volumes/create", "{\"Name\":\"nfs_volume\"}");

        Run run = daemon.run(
                "volume create --driver local --opt type=nfs --opt o=addr=192.168.1.100,rw --opt device=:/share"
                        + " --label env=production nfs-volume");

        assertThat(run).isEqualTo(new Run(0, "nfs_volume\n", ""));
        assertThat(daemon.requests().getFirst().body().toStringUtf8())
                .isEqualTo(
                        "{\"Name\":\"nfs-volume\",\"Driver\":\"local\",\"DriverOpts\":{\"type\":\"nfs\","
                                + "\"o\":\"addr=192.168.1.100,rw\",\"device\":\":/share\"},\"Labels\":{\"env\":\"production\"}}");
    }

    @Test
    void listsVolumesAsDockerDoes() {
        daemon.json(
                "/volumes",
                "{\"Volumes\":[{\"Name\":\"b\",\"Driver\":\"local\",\"Labels\":{\"k\":\"1\"}},"
                        + "{\"Name\":\"a\",\"Driver\":\"local\",\"Labels\":null}]}");

        assertThat(daemon.run("volume ls").out()).isEqualTo("""
            DRIVER    VOLUME NAME
            local     a
            local     b
            """);
        assertThat(daemon.run("volume ls -q --filter label=k=1 --filter label=l")
                        .out())
                .isEqualTo("a\nb\n");
        assertThat(daemon.requests().getLast().path())
                .isEqualTo("/volumes?filters=%7B%22label%22%3A%7B%22k%3D1%22%3Atrue%2C%22l%22%3Atrue%7D%7D");
        assertThat(daemon.run("volume ls --format {{.Name}}:{{.Labels}}").out()).isEqualTo("a:\nb:k=1\n");
    }

    @Test
    void removesEachVolumeThatItCan() {
        daemon.json("/volumes/a", "")
                .raw("/volumes/b", _ -> FakeDaemon.refusal(409, "", "remove b: volume is in use - [t]"));

        assertThat(daemon.run("volume rm b a"))
                .isEqualTo(new Run(1, "a\n", "Error response from daemon: remove b: volume is in use - [t]\n"));
        assertThat(daemon.requests()).allMatch(request -> request.method().equals("DELETE"));
    }

    @Test
    void prunesAfterAQuestion() {
        daemon.json("/volumes/prune", "{\"VolumesDeleted\":[\"v\"],\"SpaceReclaimed\":1234567}");

        Run refused = daemon.run("volume prune", "n\n");
        assertThat(refused.status()).isEqualTo(1);
        assertThat(refused.err()).isEqualTo("volume prune has been cancelled\n");
        assertThat(daemon.requests()).isEmpty();

        assertThat(daemon.run("volume prune -a", "y\n").out())
                .contains("all volumes on this node that no service or container needs")
                .endsWith("[y/N] Deleted Volumes:\nv\n\nTotal reclaimed space: 1.23MB\n");
        assertThat(daemon.requests().getFirst().path()).endsWith("?filters=%7B%22all%22%3A%7B%22true%22%3Atrue%7D%7D");
    }

    @Test
    void aDrainWarnsOfVolumesThatTheDescriptionOfTheNodeLacks() {
        var storage = ListStorageResponse.newBuilder();
        storage.getLeavingBuilder().addDrain("replicas start empty");
        daemon.on(ControlCalls.getNode(), "")
                .on(ControlCalls.updateNode(), "")
                .on(StorageCalls.listStorage(), storage.build())
                .on(
                        StorageCalls.moveNodeVolumes(),
                        StorageResponse.newBuilder().addRefusals("no room").build());
        assertThat(daemon.run("node update --availability drain a").err())
                .contains("replicas start empty", "waiting for their volumes on a");
    }

    @Test
    void statusPrintsTheWaysOutBelowTheTable() {
        var advice = "volume db cannot be read on a (x; y); repair it; use the copy: muster volume promote db"
                + "; or give up: muster volume forget db";
        var storage = ListStorageResponse.newBuilder().putHostnames("n", "a").putAdvice("db", advice);
        storage.addVolumesBuilder().setId("db").setName("db").setHome("n");
        daemon.on(StorageCalls.listStorage(), storage.build());
        assertThat(daemon.run("volume status")).isEqualTo(new Run(0, """
            VOLUME    NODE      LAST BACKUP   STANDBY COPY   PROBLEM
            db        a                                      cannot be read on a (x; y)

            volume db cannot be read on a (x; y)
              repair it
              use the copy: muster volume promote db
              or give up:   muster volume forget db
            """, ""));
        assertThat(daemon.run("volume status --format {{.Problem}}").out()).isEqualTo(advice + "\n");
    }
}
