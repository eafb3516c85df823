package dev.muster.routes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.cluster.Background;
import dev.muster.cluster.Eventually;
import dev.muster.cluster.OnCluster;
import dev.muster.cluster.Run;
import dev.muster.cluster.SwarmView;
import dev.muster.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** From one label to HTTPS on all nodes, as clients outside the cluster see it. */
@Tag("group.routes")
@OnCluster(managers = 3, workers = 1, handsOn = true)
@Order(195)
class RoutesIT {
    private static final Duration SOON = Duration.ofSeconds(90);
    private static final int WORKER = 4;
    private static final List<Integer> MANAGERS = List.of(1, 2, 3);
    private static final List<Integer> HOSTS = List.of(1, 2, 3, WORKER);
    private static final String SHOP = "https://shop.routes.test/";

    private static final String SITE = "server { listen 80; return 200 \"$hostname $http_x_forwarded_for\"; }";
    private static final String DEPLOY = """
        CLIENT stack deploy --detach -c - NAME <<END
        version: "3.8"
        services:
          web:
            image: nginx:alpine
            hostname: NAME
            configs: [{source: routed-site, target: /etc/nginx/conf.d/default.conf}]
            deploy:
              labels: {muster.route: NAME.routes.test}
        configs: {routed-site: {external: true}}
        END""";

    /** Prints the file system of the proxy's keys, and then each file of the node's disk that has one of them. */
    private static final String FIND_KEYS = """
        directory=$(pgrep -anx haproxy | sed 's/.* -C \\([^ ]*\\).*/\\1/')
        files=$(grep -rl 'BEGIN.*PRIVATE KEY' "$directory") || exit
        stat -fc %T $files | sort -u
        sed -n '/BEGIN.*PRIVATE KEY/{n;p}' $files | grep -rlsFf - --exclude-dir=containerd "$(dirname "${MUSTER_HOST#unix://}")"
        true""";

    private final TestCluster cluster;
    private final SwarmView swarm;
    private final Path authorityLog;

    RoutesIT(TestCluster cluster) {
        this.cluster = cluster;
        this.swarm = new SwarmView(cluster);
        this.authorityLog = cluster.dir().resolve("outside/pebble.log");
    }

    @Test
    @Order(1)
    void aRouteWaitsUntilCertificatesAreTurnedOn() {
        HOSTS.forEach(host -> assertThat(proxies(host)).isEmpty());
        type("echo '" + SITE + "' | docker config create routed-site -");

        assertThat(deploy("muster", "shop")).contains("https://shop.routes.test", "--acme-email");
    }

    @Test
    @Order(2)
    void oneOrderGivesValidHttpsOnAllNodes() throws IOException {
        type("muster swarm update --acme-email admin@routes.test " + cluster.startAcme());

        awaitOnAllNodes(SHOP, "shop");
        assertThat(orders()).isEqualTo(1);
        assertThat(get(cluster.address(2), "-w '%{http_code} %{redirect_url}' http://shop.routes.test/cart")
                        .ok())
                .isEqualTo("308 " + SHOP + "cart");
    }

    @Test
    @Order(3)
    void theApplicationSeesAClientsIpv6Address() {
        outside("ip address add 2001:db8:1::1/64 dev eth0 nodad").ok();
        for (int host : HOSTS) {
            String address = "2001:db8:1::1" + host;
            cluster.type(host, "ip address add " + address + "/64 dev eth0 nodad")
                    .ok();
            Eventually.within(
                    SOON, () -> assertThat(get("[" + address + "]", SHOP).ok()).isEqualTo("shop 2001:db8:1::1"));
            cluster.type(host, "ip address del " + address + "/64 dev eth0").ok();
        }
    }

    @Test
    @Order(4)
    void theProxyIsUnprivilegedAndNoKeyIsOnADisk() {
        for (int host : List.of(1, WORKER)) {
            assertThat(cluster.type(host, "cat /proc/$(pgrep -nx haproxy)/status")
                            .ok())
                    .containsPattern("(?m)^Uid:(\t[1-9]\\d*){4}$")
                    .containsPattern("(?m)^CapPrm:\t0+$");
            assertThat(cluster.type(host, FIND_KEYS).lines()).containsExactly("tmpfs");
        }
    }

    @Test
    @Order(5)
    void requestsAndTheStateOfRoutesAreInTheMetrics() {
        Eventually.within(SOON, () -> {
            assertThat(metrics(WORKER)).containsPattern("muster_route_requests_total\\{(?=.*shop_web).*2xx.*} [1-9]");
            assertThat(metrics(swarm.leader(1))).containsPattern("muster_route_works\\{.*shop.routes.test.*} 1");
        });
    }

    /** The long heartbeat also keeps the nodes from counting as down while later steps stop their daemons. */
    @Test
    @Order(6)
    void dockersClientKeepsTheSettingsAndDeploysARoute() throws IOException {
        type("docker swarm update --dispatcher-heartbeat 20s");
        deploy("docker", "blog");

        awaitOnAllNodes("https://blog.routes.test/", "blog");
        assertThat(orders()).isEqualTo(2);
    }

    @Test
    @Order(7)
    void theDashboardHasAName() {
        type("muster swarm update --dashboard-name admin.routes.test");

        for (int host : MANAGERS) {
            Eventually.within(
                    SOON,
                    () -> assertThat(get(
                                            cluster.address(host),
                                            "-L -o /dev/null -w '%{url_effective}' https://admin.routes.test/")
                                    .ok())
                            .isEqualTo("https://admin.routes.test:9377/"));
        }
    }

    @Test
    @Order(8)
    void requestsGoOnThroughAnUpdateAndARestartWithoutManagers() {
        String round = HOSTS.stream()
                .map(host -> curl(cluster.address(host), "-w '\\n' --rate 10/s '" + SHOP + "?[1-3]'"))
                .collect(Collectors.joining("; "));
        try (var client = cluster.outsideInBackground("while :; do " + round + "; done")) {
            awaitRound(client);
            type("docker service update -d --update-order start-first --update-monitor 1s --hostname new shop_web");
            Eventually.within(
                    SOON,
                    () -> assertThat(type("docker service inspect -f '{{.UpdateStatus.State}}' shop_web"))
                            .isEqualTo("completed"));
            var proxy = swarm.processes(WORKER, "-nx haproxy");
            cluster.host("stop", WORKER);
            MANAGERS.forEach(
                    host -> cluster.type(host, signalDaemon("STOP", host)).ok());
            cluster.host("start", WORKER);
            awaitRound(client);
            assertThat(proxies(WORKER)).containsAll(proxy);
            MANAGERS.forEach(
                    host -> cluster.type(host, signalDaemon("CONT", host)).ok());
            awaitAllNodes();
            awaitRound(client);

            assertThat(client.out().lines().distinct()).containsExactly(page("shop"), page("new"));
        }
    }

    /** The authority's request for the challenge is held up until the leader is dead. */
    @Test
    @Order(9)
    void aNewLeaderFinishesTheOrderOfAKilledOne() throws IOException {
        long before = orders();
        int leader = swarm.leader(1);
        outside("nft 'table ip hold { chain out { type filter hook output priority 0; tcp dport 80 drop; }; }'")
                .ok();
        type("docker service update -d --label-add muster.route.late=late.routes.test blog_web");
        cluster.type(
                        leader,
                        "until grep -q 'Attempting to validate.*late.routes.test' " + authorityLog
                                + "; do sleep 0.1; done; " + signalDaemon("KILL", leader))
                .ok();
        outside("nft delete table ip hold").ok();

        Eventually.within(
                SOON,
                () -> get(cluster.address(WORKER), "https://late.routes.test/").ok());
        assertThat(get(cluster.address(leader), SHOP).ok()).isEqualTo(page("new"));
        cluster.host("start", leader);
        awaitOnAllNodes("https://late.routes.test/", "blog");
        assertThat(orders()).isEqualTo(before + 1);
        awaitAllNodes();
    }

    @Test
    @Order(10)
    void theCommandsSayWhyARouteDoesNotWork() {
        type("docker service create -d --name lost --constraint node.hostname==none -l muster.route=nowhere.test"
                + " -l muster.route.closed=registry.outside.test nginx:alpine");

        type("docker service update -d --label-add muster.route.api=blog.routes.test/api,port=81 blog_web");
        assertThat(type("muster service update -q --label-add muster.route.x=nowhere.test/x shop_web"))
                .contains("route nowhere.test/x (shop_web): no certificate");
        for (String command : List.of("muster route ls", "muster service ps lost")) {
            Eventually.within(
                    SOON,
                    () -> assertThat(type(command))
                            .contains(
                                    "no ready task",
                                    "the name has no address",
                                    "port 80 of " + cluster.variable("MUSTER_REGISTRY_ADDRESS") + " is closed"));
        }
        Eventually.within(
                SOON,
                () -> assertThat(type("muster route ls blog_web"))
                        .contains("(the route has port=81)")
                        .containsPattern("blog_web:80 +1/1")
                        .containsPattern("blog_web:81 +0/1"));
        assertThat(type("muster route ls shop_web"))
                .containsPattern("shop.routes.test +shop_web:80 +1/1 +valid, renews in 59 days");
        assertThat(get(cluster.address(WORKER), SHOP).ok()).isEqualTo(page("new"));
    }

    @Test
    @Order(11)
    void theProxyEndsWithTheLastRoute() {
        type("docker service rm lost shop_web blog_web && muster swarm update --dashboard-name '' --acme-email ''");

        Eventually.within(
                SOON, () -> HOSTS.forEach(host -> assertThat(proxies(host)).isEmpty()));
    }

    /** Returns both output streams. */
    private String type(String line) {
        Run run = cluster.type(1, line);
        return (run.ok() + "\n" + run.err()).strip();
    }

    private Run outside(String line) {
        return cluster.outside("sh", "-c", line);
    }

    private String deploy(String client, String name) {
        return type(DEPLOY.replace("CLIENT", client).replace("NAME", name));
    }

    private String curl(String address, String arguments) {
        return "curl -sSf -m 30 --cacert " + cluster.acmeRoot() + " --connect-to '::" + address + ":' " + arguments;
    }

    private Run get(String address, String arguments) {
        return outside(curl(address, arguments));
    }

    /** What a task with this host name answers to the client. */
    private String page(String hostname) {
        return hostname + " " + cluster.variable("MUSTER_OUTSIDE_ADDRESS");
    }

    private void awaitOnAllNodes(String url, String hostname) {
        for (int host : HOSTS) {
            Eventually.within(
                    SOON, () -> assertThat(get(cluster.address(host), url).ok()).isEqualTo(page(hostname)));
        }
    }

    /** Waits until the client has asked each node again. */
    private static void awaitRound(Background client) {
        long enough = client.out().lines().count() + 3L * HOSTS.size();
        Eventually.within(SOON, () -> assertThat(client.out().lines().count()).isGreaterThan(enough));
    }

    private void awaitAllNodes() {
        Eventually.within(SOON, () -> {
            assertThat(swarm.leader(1)).isIn(MANAGERS);
            assertThat(swarm.managers(1)).isEqualTo(MANAGERS);
            assertThat(swarm.nodes(1)).allMatch(node -> node.contains(" Ready"));
        });
    }

    private String signalDaemon(String signal, int host) {
        return "kill -" + signal + " $(cat " + cluster.dir() + "/hosts/node-" + host + "/musterd.pid)";
    }

    private Set<String> proxies(int host) {
        return swarm.processes(host, "-x haproxy");
    }

    private String metrics(int host) {
        return cluster.type(host, "curl -sSf -m 20 http://localhost:9323/metrics | grep ^muster_route")
                .ok();
    }

    private long orders() throws IOException {
        return Files.readAllLines(authorityLog).stream()
                .filter(line -> line.contains("Added order"))
                .count();
    }
}
