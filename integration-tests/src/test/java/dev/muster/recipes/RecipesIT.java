package dev.muster.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.cluster.Background;
import dev.muster.cluster.BackupServer;
import dev.muster.cluster.Eventually;
import dev.muster.cluster.OnCluster;
import dev.muster.cluster.SwarmView;
import dev.muster.cluster.TaskView;
import dev.muster.cluster.TestCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Deploys the recipes on three managers. The clustered ones then go through the same events together, while a client of each
 * writes from a fourth host. It prints the pauses and losses that the manual gives.
 */
@OnCluster(managers = 3, workers = 1)
@Tag("group.recipes")
class RecipesIT {
    private static final Duration BOUND = Duration.ofMinutes(10);
    private static final List<Integer> HOSTS = List.of(1, 2, 3);
    private static final List<String> MEMBERS = List.of("etcd_etcd", "redis_redis", "patroni_etcd", "patroni_postgres");
    private static final List<String> ETCDS = List.of("etcd_etcd", "patroni_etcd");
    private static final String PROXY = "patroni_primary";
    private static final Client.Mark START = new Client.Mark(0, 0);

    private final TestCluster cluster;
    private final Client redis;
    private final List<Client> clients;
    /** Redis may lose its last writes in a power cut, but none that is older than this. */
    private Client.Mark beforeReboots = START;

    RecipesIT(TestCluster cluster) {
        this.cluster = cluster;
        this.redis = new Client(cluster, "redis");
        this.clients = List.of(new Client(cluster, "etcd"), redis, new Client(cluster, "patroni"));
        cluster.addRecipeImages();
        HOSTS.forEach(host -> cluster.host("disk", host, "ext4", "2G"));
        type(1, "docker node update --availability pause node-" + Client.HOST);
        type(1, """
            for name in db redis postgres replication; do
                openssl rand -base64 24 | docker secret create ${name}_password - || exit
            done""");
    }

    @Test
    @Order(1)
    void theWebApplicationIsServedOverHttpsAndItsDatabaseIsRestored() {
        var curl = "curl -fsS -m 20 --cacert " + cluster.acmeRoot() + " https://notes.routes.test/";
        try (var backups = new BackupServer(cluster)) {
            backups.start();
            type(1, backups.setTarget());
            type(1, "muster swarm update --acme-email admin@routes.test " + cluster.startAcme());
            type(1, "DOMAIN=notes.routes.test " + deploy("web"));
            Eventually.within(BOUND, () -> assertThat(outside(curl)).isEmpty());

            outside(curl + " -d kept");
            type(1, "muster volume backup web_db");
            outside(curl + " -d later");
            assertThat(outside(curl)).containsExactly("kept", "later");
            type(1, "muster volume restore web_db");

            Eventually.within(BOUND, () -> assertThat(outside(curl)).containsExactly("kept"));
            type(1, "muster stack rm web && muster backup target --rm");
        }
    }

    @Test
    @Order(2)
    void theClusteredRecipesForm() {
        inParallel(clients, client -> type(1, deploy(client.recipe())));

        type(1, "docker node update --availability active node-" + Client.HOST);
        clients.getFirst().start("--network etcd_default");
        redis.start("--network redis_default --secret redis_password");
        // The second network is only for counting the members.
        clients.getLast().start("--network patroni_clients --network patroni_default --secret postgres_password");
        awaitAllMembers();
        type(1, "docker node update --availability pause node-" + Client.HOST);
    }

    @Test
    @Order(3)
    void aRollingUpdateLosesNothing() {
        var services = Stream.concat(MEMBERS.stream(), Stream.of(PROXY)).toList();
        var before = tasks(services);

        planned(
                "rolling update",
                () -> inParallel(services, name -> type(1, "muster service update --detach=false --force " + name)));

        assertThat(tasks(services)).hasSameSizeAs(before).doesNotContainAnyElementsOf(before);
    }

    @Test
    @Order(4)
    void threeDrainsAtOnceTakeTurns() {
        planned("three drains at once", () -> {
            var drains = new TreeMap<Integer, Background>();
            try {
                HOSTS.forEach(host -> drains.put(host, cluster.typeInBackground(1, availability("drain", host))));
                while (!drains.isEmpty()) {
                    int host = awaitOneOf(drains);
                    try (var drain = drains.remove(host)) {
                        drain.ends(BOUND);
                    }
                    awaitWritesWithTwoMembers();
                    type(1, availability("active", host));
                }
            } finally {
                drains.values().forEach(Background::close);
            }
        });
    }

    @Test
    @Order(5)
    void aRebootOfEveryHostInTurnLosesNothing() {
        beforeReboots = redis.mark();
        planned("reboot of every host in turn", () -> {
            for (int host : HOSTS) {
                type(other(host), availability("drain", host));
                // A power cut leaves such zeros only by chance.
                var logs = cluster.dir() + "/node-" + host + "/volumes/redis_redis-*/_data/appendonlydir/*.incr.aof";
                type(host, "truncate -s +72 " + logs + " && sync " + logs);
                cluster.host("poweroff", host);
                awaitWritesWithTwoMembers();
                cluster.host("start", host);
                new SwarmView(cluster).awaitReachable(BOUND, host, other(host));
                type(other(host), availability("active", host));
            }
        });
    }

    @Test
    @Order(6)
    void aPowerCutOfTheLeadersHostLosesNoWriteToEtcdOrPostgres() {
        int host = gatherLeaders();
        powerCut("power cut of the leaders' host", () -> {
            cluster.host("poweroff", host);
            awaitWritesWithTwoMembers();
            cluster.host("start", host);
        });
    }

    @Test
    @Order(7)
    void aPowerCutOfAllHostsLosesNoWriteToEtcdOrPostgres() {
        powerCut("power cut of all hosts", () -> {
            inParallel(HOSTS, host -> cluster.host("poweroff", host));
            clients.forEach(client -> client.awaitMembers(0));
            inParallel(HOSTS, host -> cluster.host("start", host));
        });
    }

    /** Follows the manual. The clients' host is the new one. */
    @Test
    @Order(8)
    void aLostHostIsReplaced() {
        powerCut("replacement of a lost host", () -> {
            var etcds = ETCDS.stream().map(service -> member(service, 3)).toList();
            cluster.host("poweroff", 3);
            awaitWritesWithTwoMembers();
            inParallel(etcds, this::replaceEtcdMember);
            type(1, "muster node update --availability active node-" + Client.HOST);
            var removal = type(1, "muster node demote node-3 && muster node rm --force node-3 2>&1");
            type(
                    1,
                    removal.lines()
                            .filter(line -> line.contains("muster volume forget"))
                            .map(line -> line.substring(line.indexOf("muster volume forget")))
                            .findFirst()
                            .orElseThrow());
        });
    }

    /** Follows the manual, with the backup of a replica. */
    @Test
    @Order(9)
    void aDroppedTableComesBackFromABackup() {
        var members = TaskView.running(cluster, "patroni_postgres").stream()
                .collect(Collectors.partitioningBy(this::isPrimary));
        var primary = members.get(true).getFirst();
        var replica = members.get(false).getFirst();
        var volume = "patroni_postgres-" + replica.slot();
        exec(primary, "psql -c \"create table orders as select 'first order'\"");
        Eventually.within(
                BOUND,
                () -> assertThat(exec(replica, "psql -Atc '\\dt orders'")).contains("orders|table"));
        // The cluster no longer has the password of the web application's backups.
        outside("rm -rf " + cluster.dir() + "/outside/backups");
        try (var backups = new BackupServer(cluster)) {
            backups.start();
            type(1, backups.setTarget() + " && muster volume backup " + volume);
            exec(primary, "psql -c 'drop table orders'");

            type(1, "muster volume restore " + volume + " --as rescue");
            type(
                    1,
                    "muster service create --name rescue --mount source=rescue,target=/var/lib/postgresql patroni:15 postgres -D /var/lib/postgresql/data");
            Eventually.within(
                    BOUND,
                    () -> assertThat(exec(TaskView.running(cluster, "rescue").getFirst(), "pg_dump --table orders"))
                            .contains("first order"));
        }
    }

    private boolean isPrimary(TaskView member) {
        return exec(member, "psql -Atc 'select pg_is_in_recovery()'").equals("f");
    }

    private void replaceEtcdMember(TaskView lost) {
        var survivor = member(lost.service(), 1);
        var name = "etcd-" + lost.slot();
        var id = exec(survivor, "etcdctl member list | grep " + name + " | cut -d, -f1");
        exec(survivor, "etcdctl member remove " + id);
        exec(survivor, "etcdctl member add %1$s --peer-urls http://%1$s:2380".formatted(name));

        type(1, "muster service update -d --env-add ETCD_INITIAL_CLUSTER_STATE=existing " + lost.service());
    }

    private void planned(String name, Runnable event) {
        during(name, event).forEach((client, mark) -> {
            assertThat(client.fewestMembersSince(mark))
                    .as("the fewest members of " + client.recipe())
                    .isGreaterThanOrEqualTo(2);
            assertKept(client, client.mark());
        });
    }

    private void powerCut(String name, Runnable event) {
        var marks = during(name, event);
        System.out.printf(
                "%s: redis lost %d acknowledged writes%n",
                name, redis.lost(marks.get(redis), redis.mark()).size());
        clients.forEach(client -> assertKept(client, client.equals(redis) ? beforeReboots : client.mark()));
    }

    private static void assertKept(Client client, Client.Mark until) {
        assertThat(client.lost(START, until))
                .as("acknowledged writes that " + client.recipe() + " has lost")
                .isEmpty();
    }

    /** Returns the clients' marks from before the event, once the recipes have recovered from it. */
    private Map<Client, Client.Mark> during(String name, Runnable event) {
        var marks = clients.stream().collect(Collectors.toMap(client -> client, Client::mark));
        event.run();
        awaitAllMembers();
        clients.forEach(client -> System.out.printf(
                "%s: the longest pause of %s was %.1f s%n",
                name,
                client.recipe(),
                client.longestPauseSince(marks.get(client)).toMillis() / 1000.0));
        return marks;
    }

    private void awaitAllMembers() {
        clients.forEach(client -> client.awaitMembers(3));
        Eventually.within(
                BOUND,
                () -> assertThat(cluster.type(
                                        1, "docker service ls --format '{{.Name}} {{.Replicas}}' | cut -d' ' -f1,2")
                                .lines())
                        .containsAll(MEMBERS.stream().map(name -> name + " 3/3").toList())
                        .contains(PROXY + " 2/2"));
        clients.forEach(Client::awaitWrites);
    }

    private void awaitWritesWithTwoMembers() {
        clients.forEach(client -> client.awaitMembers(2));
        clients.forEach(Client::awaitWrites);
    }

    private static int awaitOneOf(Map<Integer, Background> drains) {
        Eventually.within(
                BOUND,
                () -> assertThat(drains.values())
                        .as(() -> "drains, which say "
                                + drains.values().stream().map(Background::out).toList())
                        .anyMatch(drain -> !drain.running()));
        return drains.keySet().stream()
                .filter(host -> !drains.get(host).running())
                .findFirst()
                .orElseThrow();
    }

    /** The worst case for a power cut: moves all other leaders to the host of PostgreSQL's primary, and returns that host. */
    private int gatherLeaders() {
        int host = TaskView.running(cluster, "patroni_postgres").stream()
                .filter(this::isPrimary)
                .findFirst()
                .orElseThrow()
                .host();
        for (var service : ETCDS) {
            var etcd = member(service, host);
            var id = exec(etcd, "etcdctl endpoint status").split(", ", -1)[1];
            exec(etcd, "etcdctl --endpoints etcd-1:2379,etcd-2:2379,etcd-3:2379 move-leader " + id);
        }
        var master = member("redis_redis", host);
        if (!redisCli(master, "role").startsWith("master")) {
            redisCli(master, "config set replica-priority 1");
            Eventually.within(
                    BOUND,
                    () -> assertThat(redisCli(master, "-p 26379 sentinel replicas main"))
                            .contains("slave-priority\n1\n"));
            assertThat(redisCli(master, "-p 26379 sentinel failover main")).isEqualTo("OK");
            Eventually.within(
                    BOUND,
                    () -> assertThat(redisCli(master, "info replication")).contains("connected_slaves:2"));
        }
        awaitAllMembers();
        return host;
    }

    private TaskView member(String service, int host) {
        return TaskView.running(cluster, service).stream()
                .filter(task -> task.host() == host)
                .findFirst()
                .orElseThrow();
    }

    private String redisCli(TaskView task, String arguments) {
        return exec(task, "sh -c 'REDISCLI_AUTH=$(cat /run/secrets/redis_password) redis-cli " + arguments + "'");
    }

    private String exec(TaskView task, String command) {
        return type(task.host(), "docker exec " + task.container() + " " + command);
    }

    private List<String> tasks(List<String> services) {
        return services.stream()
                .flatMap(service -> TaskView.running(cluster, service).stream())
                .map(TaskView::id)
                .toList();
    }

    private static String deploy(String recipe) {
        var file = TestCluster.repository().resolve("deploy/examples/" + recipe + "/stack.yml");
        return "muster stack deploy --detach=false -c " + file + " " + recipe;
    }

    private static String availability(String availability, int host) {
        return "muster node update --detach=false --availability " + availability + " node-" + host;
    }

    private static int other(int host) {
        return host % HOSTS.size() + 1;
    }

    private static <T> void inParallel(List<T> items, Consumer<T> action) {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            items.stream()
                    .map(item -> CompletableFuture.runAsync(() -> action.accept(item), threads))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
    }

    private String type(int host, String line) {
        return cluster.on(host, BOUND, "sh", "-c", line).ok();
    }

    private List<String> outside(String line) {
        return cluster.outside("sh", "-c", line).lines();
    }
}
