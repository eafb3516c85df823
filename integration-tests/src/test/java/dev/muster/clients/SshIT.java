package dev.muster.clients;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.cluster.OnCluster;
import dev.muster.cluster.TestCluster;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** {@code -H ssh://…} of both clients, through a real sshd on the host itself. */
@OnCluster(managers = 1, images = false)
class SshIT {

    /** An ssh that knows the key, a docker command that is muster, and a server that takes both. */
    private static final String SERVER = """
        set -e; rm -rf /tmp/sshd; mkdir -p /tmp/sshd/client /tmp/sshd/server /run/sshd; cd /tmp/sshd
        ssh-keygen -q -t ed25519 -N '' -f host; ssh-keygen -q -t ed25519 -N '' -f user
        ln -s "$(command -v muster)" server/docker
        cat >client/ssh <<END
        #!/bin/sh
        exec $(command -v ssh) -F none -i /tmp/sshd/user -o UserKnownHostsFile=/tmp/sshd/known -o StrictHostKeyChecking=accept-new "\\$@"
        END
        chmod +x client/ssh
        cat >configuration <<END
        ListenAddress 127.0.0.1
        Port 2222
        HostKey /tmp/sshd/host
        AuthorizedKeysFile /tmp/sshd/user.pub
        StrictModes no
        PidFile /tmp/sshd/pid
        SetEnv PATH=/tmp/sshd/server:$PATH MUSTER_HOST=$MUSTER_HOST
        END
        /usr/sbin/sshd -f configuration -E log
        """;

    private final TestCluster cluster;

    SshIT(TestCluster cluster) {
        this.cluster = cluster;
    }

    @BeforeAll
    void startServer() {
        cluster.type(1, SERVER).ok();
    }

    @AfterAll
    void stopServer() {
        // The server removes its pid file at the same time.
        cluster.type(1, "kill $(cat /tmp/sshd/pid) && rm -rf /tmp/sshd").ok();
    }

    private String nodes(String client, String host) {
        return cluster.type(
                        1,
                        "PATH=/tmp/sshd/client:$PATH " + client + " -H " + host
                                + " node ls --format '{{.Hostname}} {{.Status}}'")
                .ok()
                .strip();
    }

    @Test
    void musterReachesTheDaemonOfAnotherHost() {
        assertThat(nodes("muster", "ssh://root@127.0.0.1:2222")).isEqualTo("node-1 Ready");
        assertThat(nodes("muster", "ssh://root@127.0.0.1:2222${MUSTER_HOST#unix://}"))
                .isEqualTo("node-1 Ready");
    }

    @Test
    void dockersClientDoesTooWhereMusterIsCalledDocker() {
        assertThat(nodes("docker", "ssh://root@127.0.0.1:2222")).isEqualTo("node-1 Ready");
    }

    @Test
    void aPipelineDeploysWithDockersWords() {
        var said = cluster.type(1, """
        echo 'services: {web: {image: nginx, deploy: {replicas: 0}}}' >/tmp/sshd/docker-compose.yml
        /tmp/sshd/client/ssh -p 2222 root@127.0.0.1 \
          "cd /tmp/sshd && docker stack deploy -c docker-compose.yml app && docker service ls --format '{{.Name}}'"
        """).ok();
        cluster.type(1, "muster stack rm app").ok();

        assertThat(said).contains("Creating service app_web").endsWith("\napp_web");
    }
}
