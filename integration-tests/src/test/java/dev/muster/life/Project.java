package dev.muster.life;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Containers on the worker as Compose makes them: a site with a published port, a store in an internal network, and an
 * API in both networks. They start again by their restart policy.
 */
record Project(Life life) {
    private static final String UP = """
        set -e
        docker network create app_front; docker network create --internal --subnet 172.29.0.0/24 app_back
        serve() {
            name=$1; shift
            docker run -qd --init --restart unless-stopped --name app-$name --hostname $name --network-alias $name "$@" busybox httpd -f -h /etc
        }
        serve store --network app_back --ip 172.29.0.2
        serve site --network app_front -p 8600:80
        serve api --network app_front
        docker network connect --alias api app_back app-api""";

    private static final String ANSWERS = """
        get() { docker exec app-$1 timeout 1 wget -qO- http://$2/hostname 2>/dev/null || echo closed; }
        get site api; get api store; get store api; get site 172.29.0.2""";

    void up() {
        life.note("    Compose-like containers on node-" + Model.WORKER);
        life.cluster.type(Model.WORKER, UP).ok();
    }

    void down() {
        life.type(Model.WORKER, "docker rm -f app-store app-site app-api && docker network rm app_front app_back")
                .ok();
    }

    /** Each container reaches those of its networks and no other, and other hosts reach the port. */
    void check() {
        if (life.model.off != Model.WORKER) {
            assertThat(life.cluster.type(Model.WORKER, ANSWERS).lines())
                    .as("the answers in the bridge networks")
                    .containsExactly("api", "store", "api", "closed");
            assertThat(life.cluster
                            .type(
                                    life.model.manager(),
                                    "curl -sm 3 http://" + life.cluster.address(Model.WORKER) + ":8600/hostname")
                            .lines())
                    .as("the published port of a bridge network")
                    .containsExactly("site");
        }
    }
}
