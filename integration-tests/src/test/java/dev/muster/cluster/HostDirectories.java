package dev.muster.cluster;

import java.nio.file.Path;

/**
 * Two directories for bind mounts, each with the same path on every host: one on the host's own disk, and one on a network file
 * system. That is sshfs, which talks to its own sftp-server through a pipe, so a host that is cut off can still write to it.
 * Both mounts end with a host's power: call {@link TestCluster#powerOn}, then {@link #mount}, and then start the daemon.
 */
public record HostDirectories(TestCluster cluster) {
    private static final String MOUNT_SHARED = """
        mkdir -p $files $point
        printf '#!/bin/sh\\nexec /usr/lib/openssh/sftp-server\\n' >/run/sftp
        setsid sshfs server:$files $point -o 'ssh_command=sh /run/sftp,allow_other,sshfs_sync' \\
            -o dir_cache=no,attr_timeout=0,entry_timeout=0,negative_timeout=0,$options
        """;

    /** Where the hosts have the network file system. */
    public Path shared() {
        return cluster.dir().resolve("shared");
    }

    /** Where this machine finds the files of {@link #shared}. */
    public Path sharedFiles() {
        return cluster.dir().resolve("outside/shared");
    }

    /** Where each host has a directory that no other host sees. */
    public Path local() {
        return cluster.dir().resolve("local");
    }

    /** Where this machine finds the files of a host's {@link #local}, also while the host is off. */
    public Path localFiles(int host) {
        return cluster.dir().resolve("hosts/node-" + host + "/local");
    }

    public void mount(int host) {
        mountLocal(host);
        mountShared(host);
    }

    public void mountLocal(int host) {
        cluster.type(host, "mkdir -p %1$s %2$s && mount --bind %1$s %2$s".formatted(localFiles(host), local()))
                .ok();
    }

    public void mountShared(int host) {
        mountShared(host, "rw");
    }

    /** With more options of sshfs. New files belong to root, unless {@code uid=} gives all of them to another user. */
    public void mountShared(int host, String options) {
        cluster.on(
                        host,
                        "env",
                        "files=" + sharedFiles(),
                        "point=" + shared(),
                        "options=" + options,
                        "sh",
                        "-ec",
                        MOUNT_SHARED)
                .ok();
    }

    /** Leaves the bare directory. Containers that run keep what they have. */
    public void unmountShared(int host) {
        cluster.on(host, "umount", "--lazy", shared().toString()).ok();
    }
}
