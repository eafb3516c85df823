package dev.muster.clients;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.cluster.Eventually;
import dev.muster.cluster.OnCluster;
import dev.muster.cluster.Run;
import dev.muster.cluster.TestCluster;
import dev.muster.cluster.Transcript;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The images and volumes of a node, with the stock {@code docker} client and with {@code muster}. */
@OnCluster(managers = 3, workers = 1, handsOn = true)
@Order(70)
@Tag("group.clients")
class DockerImagesIT {
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final String OWN = "myregistry.com/mine/tool:1";

    private final TestCluster cluster;

    DockerImagesIT(TestCluster cluster) {
        this.cluster = cluster;
    }

    private Run run(String line) {
        return cluster.type(1, line);
    }

    private String type(String line) {
        return run(line).ok();
    }

    @Test
    @Order(1)
    void aServiceGetsTheVolumeOfItsName() {
        assertThat(type("docker volume create --driver local --opt type=tmpfs --opt device=tmpfs --opt o=size=1m"
                        + " --label env=production scratch"))
                .isEqualTo("scratch");
        assertThat(type("docker volume ls --filter label=env=production --format '{{.Driver}} {{.Name}}'"))
                .isEqualTo("local scratch");
        assertThat(type("muster volume ls -q --filter label=env=production")).isEqualTo("scratch");
        assertThat(type("docker volume inspect --format '{{.Options.o}}' scratch"))
                .isEqualTo("size=1m");

        type("docker service create --quiet --name writer --constraint node.hostname==node-1 --stop-signal KILL"
                + " --mount type=volume,source=scratch,target=/s busybox sh -c 'grep \" /s \" /proc/mounts; exec sleep"
                + " 900'");

        Eventually.within(
                SOON, () -> assertThat(type("docker service logs --raw writer")).contains("tmpfs", "size=1024k"));
        assertThat(run("docker volume rm scratch").err()).contains("volume is in use");
        assertThat(type("docker volume prune --all --force")).doesNotContain("scratch");
        assertThat(type("docker system df")).contains("Local Volumes");
        type("docker service rm writer");
        Eventually.within(
                SOON,
                () -> assertThat(type("docker volume ls -q -f dangling=true").lines())
                        .contains("scratch"));
        assertThat(type("muster volume rm scratch")).isEqualTo("scratch");
        assertThat(run("docker volume inspect scratch").err()).contains("no such volume");
    }

    @Test
    @Order(2)
    void anImageGoesFromRegistryToRegistryAndNode() {
        assertThat(type("docker pull busybox"))
                .contains("Pulling from library/busybox", "Digest: sha256:", "for busybox:latest")
                .endsWith("docker.io/library/busybox:latest");
        assertThat(type("docker pull busybox")).contains("Image is up to date for busybox:latest");
        type("docker tag busybox " + OWN);
        assertThat(type("docker images --format '{{.Repository}}:{{.Tag}}' " + OWN))
                .isEqualTo(OWN);
        assertThat(type("docker push " + OWN)).contains("The push refers to repository", "1: digest: sha256:");
        assertThat(type("muster push " + OWN)).contains("Layer already exists");

        assertThat(cluster.type(2, "muster pull -q " + OWN).ok()).isEqualTo(OWN);
        String digest = "muster image inspect --format '{{.Id}}' " + OWN;
        assertThat(cluster.type(2, digest).ok()).isEqualTo(type(digest));
        theRegistryIsAskedAboutALocalName();
        assertThat(run("docker pull myregistry.com/mine/none").err()).contains("not found");
        assertThat(run("docker search busybox").err()).contains("not supported");
    }

    private void theRegistryIsAskedAboutALocalName() {
        var ask =
                "curl -s --unix-socket ${DOCKER_HOST#unix://} -H \"X-Registry-Auth: $(printf '{\"username\":\"%s\",\"password\":\"%s\"}' "
                        + cluster.variable("MUSTER_REGISTRY_USER") + " $(cat "
                        + cluster.variable("MUSTER_REGISTRY_PASSWORD_FILE")
                        + ") | basenc --base64url -w0)\" http://d/distribution/" + OWN + "/json";
        var pushed = type(ask);
        assertThat(pushed).contains("\"digest\"");
        var other = type("tar -C /etc -c passwd | docker import - " + OWN);
        assertThat(type(ask)).contains("the registry has another image");
        type("docker tag busybox " + OWN);
        assertThat(type(ask)).isEqualTo(pushed);
        type("docker push " + OWN + " && docker rmi " + other);
    }

    @Test
    @Order(3)
    void archivesTakeImagesAlong() {
        String id = type("docker inspect --type image --format '{{.Id}}' " + OWN);
        type("docker save -o /tmp/tool.tar " + OWN
                + " && muster save --platform $(uname -m) busybox | gzip >/tmp/busybox.tar.gz");
        assertThat(run("docker save --platform linux/s390x -o /tmp/none.tar busybox")
                        .err())
                .contains("this node has busybox for linux/", "not for linux/s390x");
        assertThat(type("docker rmi " + OWN)).isEqualTo("Untagged: " + OWN);
        assertThat(run("muster load --platform linux/s390x -i /tmp/tool.tar").err())
                .contains("images for linux/s390x do not run on this node");
        assertThat(run("docker inspect --type image " + OWN).exit()).isEqualTo(1);
        assertThat(type("docker load --platform linux/$(uname -m) -i /tmp/tool.tar"))
                .endsWith("Loaded image: " + OWN);
        assertThat(type("docker inspect --type image --format '{{.Id}}' " + OWN))
                .isEqualTo(id);
        assertThat(cluster.type(3, "muster load -i /tmp/busybox.tar.gz").ok()).endsWith("Loaded image: busybox:latest");

        type("mkdir -p /tmp/files && echo hello >/tmp/files/word && tar -C /tmp/files -cf /tmp/files.tar .");
        assertThat(type("docker import --change 'CMD [\"/word\"]' --message first /tmp/files.tar files:1"))
                .startsWith("sha256:");
        assertThat(type("docker history --format '{{.Comment}}' files:1")).isEqualTo("first");
        assertThat(type("muster image inspect --format '{{.Config.Cmd}}' files:1"))
                .isEqualTo("[/word]");
        assertThat(run("echo no archive | docker load").err()).contains("this is not a tar archive");
    }

    @Test
    @Order(4)
    void removesOnlyUnusedImages() {
        type("docker service create --quiet --name user --constraint node.hostname==node-1 --stop-signal KILL"
                + " --with-registry-auth "
                + OWN + " sleep 900");
        assertThat(run("docker rmi -f $(docker images -q " + OWN + ")").err()).contains("uses the image");
        assertThat(type("docker image prune --all --force"))
                .contains("files:1", "Total reclaimed space:")
                .doesNotContain("tool");
        type("docker service scale user=0");
        assertThat(type("muster image prune --all --force")).doesNotContain("tool");
        type("docker service rm user");
        Eventually.within(
                SOON, () -> assertThat(type("docker ps -aq -f name=user.1")).isEmpty());
        assertThat(type("muster image prune --all --force")).contains("Untagged: " + OWN);
        assertThat(type("muster system prune --force")).contains("Total reclaimed space:");
        assertThat(type("muster logout myregistry.com; muster logout myregistry.com"))
                .isEqualTo("Removing login credentials for myregistry.com\nNot logged in to myregistry.com");
        assertThat(run("muster pull myregistry.com/mine/tool:1").err()).contains("access denied");
        String password = cluster.variable("MUSTER_REGISTRY_PASSWORD_FILE");
        assertThat(type("muster login -u muster --password-stdin myregistry.com <" + password))
                .isEqualTo("Login Succeeded");
        assertThat(type("docker pull -q " + OWN)).isEqualTo(OWN);
    }

    /** The client has no credentials here. */
    @Test
    @Order(5)
    void theClustersLoginPinsImagesForBothClients() {
        String own = "myregistry.com/library/busybox:latest";
        String anonymous = "DOCKER_CONFIG=$(mktemp -d) ";
        assertThat(run("echo wrong | muster registry login -u muster --password-stdin myregistry.com")
                        .err())
                .contains("wrong username or password");
        type("muster registry login -u muster --password-stdin https://myregistry.com/ <"
                + cluster.variable("MUSTER_REGISTRY_PASSWORD_FILE"));
        assertThat(type("muster registry ls")).containsPattern("myregistry.com +muster .* ago");
        for (String client : List.of("docker", "muster")) {
            type(anonymous + client + " service create --detach --replicas 0 --name by-" + client + " " + own);
        }
        assertThat(
                        type("docker service inspect --format '{{.Spec.TaskTemplate.ContainerSpec.Image}}' by-docker by-muster")
                                .lines())
                .hasSize(2)
                .allMatch(image -> image.startsWith(own + "@sha256:"));
        assertThat(run("muster registry logout myregistry.com").err()).contains("by-docker, by-muster");
        type("docker service rm by-docker by-muster");
    }

    @Test
    @Order(6)
    void theDaemonCommitsAndBuilds() throws IOException {
        new Transcript(cluster, 1, "docker").play("daemon-build");
    }
}
