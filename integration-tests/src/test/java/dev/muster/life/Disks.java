package dev.muster.life;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;

/** The hosts' disks for volumes: ext4 in a file each. A power cut loses what was not synced. */
record Disks(Life life) {
    void create() {
        Model.HOSTS.forEach(host -> life.cluster.host("disk", host, "ext4"));
    }

    /** The one host whose volume has this file. The disk of a host that is off cannot be read, so it is the last choice. */
    int home(String volume, String file) {
        var homes = life.model.poweredHosts().stream()
                .filter(host ->
                        Files.exists(life.cluster.file(host, mountPoint(host) + "/" + volume + "/_data/" + file)))
                .toList();
        if (homes.isEmpty() && life.model.off != Model.NO_HOST) {
            return life.model.off;
        }
        assertThat(homes).as("the hosts with data in the volume %s", volume).hasSize(1);
        return homes.getFirst();
    }

    void snapshot(int host) {
        life.type(
                        host,
                        "fsfreeze -f %1$s && trap 'fsfreeze -u %1$s' EXIT && cp --sparse=always %2$s %2$s.old"
                                .formatted(mountPoint(host), image(host)))
                .ok();
    }

    /** Goes back to the snapshot. The host must be off. */
    void revert(int host) {
        life.type("mv %1$s.old %1$s".formatted(image(host))).ok();
    }

    /** The host must be off, and will boot without its disk. */
    void detach(int host) {
        life.type("mv %1$s %1$s.detached".formatted(image(host))).ok();
    }

    void mount(int host) {
        life.type(host, "mv %1$s.detached %1$s && mount -o loop %1$s %2$s".formatted(image(host), mountPoint(host)))
                .ok();
    }

    /** As ext4 does after an I/O error. It lasts until the next boot. */
    void turnReadOnly(int host) {
        life.type(host, "mount -o remount,abort " + mountPoint(host)).ok();
    }

    private Path image(int host) {
        return life.cluster.dir().resolve("hosts/node-" + host + "/volumes.img");
    }

    private Path mountPoint(int host) {
        return life.cluster.dir().resolve("node-" + host + "/volumes");
    }
}
