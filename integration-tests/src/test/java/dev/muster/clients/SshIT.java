package dev.muster.clients;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.cluster.OnCluster;
import dev.muster.cluster.SshServer;
import dev.muster.cluster.TestCluster;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code -H ssh://…} of both clients, from outside, through a real sshd. */
@OnCluster(managers = 3, workers = 1, handsOn = true)
@Order(85)
@Tag("group.clients")
class SshIT {
    private final TestCluster cluster;
    private final SshServer ssh;

    SshIT(TestCluster cluster) {
        this.cluster = cluster;
        this.ssh = SshServer.start(cluster, 1, cluster.dir().resolve("ssh"));
    }

    @AfterAll
    void stopServer() {
        ssh.close();
    }

    private String self(String client, String host) {
        return ssh.outside(client + " -H " + host + " node inspect self --format '{{.Description.Hostname}}'")
                .ok();
    }

    @Test
    void musterReachesTheDaemonOfAnotherHost() {
        assertThat(self("muster", "ssh://root@node-1:2222")).isEqualTo("node-1");
        assertThat(self("muster", "ssh://root@node-1" + cluster.variable("MUSTER_NODE_2_SOCKET")))
                .isEqualTo("node-2");
    }

    @Test
    void dockersClientDoesTooWhereMusterIsCalledDocker() {
        assertThat(self("docker", "ssh://root@node-1:2222")).isEqualTo("node-1");
    }

    @Test
    void aPipelineDeploysWithDockersWords() {
        var said = ssh.outside("""
        echo 'services: {web: {image: nginx, deploy: {replicas: 0}}}' >docker-compose.yml
        ssh root@node-1 "cd $PWD && docker stack deploy -c docker-compose.yml app && docker service ls --format '{{.Name}}'"
        """).ok();
        cluster.type(1, "muster stack rm app").ok();

        assertThat(said).contains("Creating service app_web").endsWith("\napp_web");
    }
}
