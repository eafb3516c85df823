package dev.muster.cluster;

import java.nio.file.Path;

/**
 * A real sshd on a host, in whose sessions {@code docker} is Muster's command.
 *
 * @param folder has {@code client/ssh}, which knows the key and reaches this server under any name
 */
public record SshServer(TestCluster cluster, int host, Path folder) implements AutoCloseable {
    private static final String START = """
        mkdir -p $folder/client $folder/server /run/sshd; cd $folder
        ssh-keygen -q -t ed25519 -N '' -f server/key; ssh-keygen -q -t ed25519 -N '' -f client/key
        ln -s "$(command -v muster)" server/docker
        cat >client/configuration <<END
        HostName $address
        Port 2222
        IdentityFile $PWD/client/key
        UserKnownHostsFile $PWD/client/known
        StrictHostKeyChecking accept-new
        LogLevel error
        END
        cat >client/ssh <<END
        #!/bin/sh
        exec $(command -v ssh) -F $PWD/client/configuration "\\$@"
        END
        chmod +x client/ssh
        cat >server/configuration <<END
        ListenAddress $address:2222
        HostKey $PWD/server/key
        AuthorizedKeysFile $PWD/client/key.pub
        StrictModes no
        PidFile /run/sshd/test.pid
        SetEnv PATH=$PWD/server:$PATH MUSTER_HOST=$MUSTER_HOST DOCKER_CONFIG=$DOCKER_CONFIG
        END
        /usr/sbin/sshd -f $PWD/server/configuration -E $PWD/server/log
        until [ -s /run/sshd/test.pid ]; do sleep 0.1; done
        """;

    public static SshServer start(TestCluster cluster, int host, Path folder) {
        cluster.on(host, "env", "folder=" + folder, "address=" + cluster.address(host), "sh", "-ec", START)
                .ok();
        return new SshServer(cluster, host, folder);
    }

    /** Runs shell lines outside the cluster, in the folder and with its {@code ssh}, up to the first that fails. */
    public Run outside(String lines) {
        return cluster.outside("sh", "-ec", "cd " + folder + "; PATH=$PWD/client:$PATH; " + lines);
    }

    /** Stops the server, unless it has ended with its host. */
    @Override
    public void close() {
        cluster.type(host, "[ ! -e /run/sshd/test.pid ] || kill $(cat /run/sshd/test.pid)")
                .ok();
    }
}
