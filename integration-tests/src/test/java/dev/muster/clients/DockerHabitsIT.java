package dev.muster.clients;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.cluster.OnCluster;
import dev.muster.cluster.TestCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What scripts rely on because Docker does it: calls that follow each other at once, and rarely used options. */
@OnCluster(managers = 1, workers = 0)
@Tag("group.clients")
class DockerHabitsIT {
    private static final String API = "curl -sS --fail-with-body --unix-socket ${DOCKER_HOST#unix://} -X POST ";

    private final TestCluster cluster;

    DockerHabitsIT(TestCluster cluster) {
        this.cluster = cluster;
    }

    private String type(String line) {
        return cluster.type(1, line).ok();
    }

    @Test
    void aContainerThatIsJustEndingIsCommitted() {
        for (int i = 0; i < 5; i++) {
            assertThat(type("c=$(docker create busybox touch /x) && " + API
                            + "http://d/containers/$c/start \"http://d/commit?container=$c\""))
                    .contains("sha256:");
        }
    }

    @Test
    void aNetworkIsCreatedRightAfterTheSwarm() {
        for (int i = 0; i < 3; i++) {
            type("docker swarm leave --force && docker swarm init && docker network create --driver bridge 'my net " + i
                    + "'");
        }

        assertThat(type("muster network inspect --format '{{.Name}}' 'my net 2'"))
                .isEqualTo("my net 2");
    }

    @Test
    void aLinkIsRemovedAndALinkLocalAddressIsSet() {
        type(
                "docker run -d --name db busybox sleep 900 && docker run -d --name web --link db:store --link-local-ip 169.254.8.8 busybox sleep 900");
        assertThat(type("docker exec web ip address")).contains("169.254.8.8");
        type("docker exec web ping -c1 store");

        type("docker rm --link web/store");

        assertThat(type("docker inspect --format '{{json .HostConfig.Links}}' web"))
                .doesNotContain("store");
        type("docker rm -f web db");
    }

    @Test
    void connectingTwiceToAnOverlayNetworkIsRefusedInDockersWords() {
        type(
                "docker network create -d overlay --attachable wide && docker run -d --name twice --network wide busybox sleep 900");

        assertThat(type("! docker network connect wide twice 2>&1"))
                .contains("twice is already attached to network wide");
        type("docker rm -f twice");
    }

    @Test
    void infoListsThePrograms() {
        assertThat(type("muster info")).containsPattern("(?s)Programs:\n  haproxy: \\d.*\n  restic: \\d");
    }
}
