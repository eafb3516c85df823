package dev.muster.data;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.cluster.Eventually;
import dev.muster.cluster.OnCluster;
import dev.muster.cluster.Run;
import dev.muster.cluster.TaskView;
import dev.muster.cluster.TestCluster;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** PostgreSQL under the mistakes that only a node can tell, because it knows the image. */
@OnCluster(managers = 1, workers = 2)
@Tag("group.data")
class ServersIT {
    private static final Duration DEADLINE = Duration.ofMinutes(2);
    private static final String POSTGRES = " -e POSTGRES_PASSWORD=x postgres:15-alpine";

    private final TestCluster cluster;

    ServersIT(TestCluster cluster) {
        this.cluster = cluster;
    }

    @ParameterizedTest
    @ValueSource(strings = {"muster", "docker"})
    void oneOfTwoServersOnAVolumeWaitsUntilTheOtherIsRemoved(String client) {
        var file = """
            services:
              a: &db
                image: postgres:15-alpine
                environment: {POSTGRES_PASSWORD: x}
                volumes: ['rows:/var/lib/postgresql/data']
              b: {<<: *db, image: 'postgres:15', command: postgres -c max_connections=20}
            volumes: {rows: {}}
            """;
        cluster.type(
                        1,
                        "printf %%s \"version: '3.8'\n%s\" | %s stack deploy%s -c - %s"
                                .formatted(file, client, client.equals("muster") ? " -d" : "", client))
                .ok();

        awaitProblem("runs the same server on volume " + client + "_rows");
        var first = cluster.type(1, "muster status").out().contains(client + "_a runs") ? "_a" : "_b";
        var second = client + (first.equals("_a") ? "_b" : "_a");
        awaitSql(client + first, "select 1", "1");
        sql(client + first, "create table t as select 7").ok();
        assertThat(TaskView.running(cluster, second)).isEmpty();

        cluster.type(1, "muster service rm " + client + first).ok();
        awaitSql(second, "table t", "7");

        var moved =
                cluster.type(1, client + " service update -d --env-add PGDATA=/var/lib/postgresql/data/pg " + second);
        assertThat(moved.err()).contains("another PGDATA");
        assertThat(moved.exit()).isOne();
        cluster.type(1, "muster stack rm " + client).ok();
    }

    @Test
    void aGlobalWritersbaseKeepsItsVolumeAndDoesNotStartEmptyOnANewManager() {
        cluster.type(1, "muster service create -d --name all --mode global --constraint node.role==manager" + POSTGRES)
                .ok();
        awaitSql("all", "select 1", "1");
        sql("all", "create table t as select 7").ok();
        cluster.type(1, "muster service update --force all").ok();
        awaitSql("all", "table t", "7");

        cluster.type(1, "muster node promote node-2 node-3").ok();

        awaitProblem("would start without its data");
        assertThat(TaskView.running(cluster, "all")).extracting(TaskView::host).containsExactly(1);
        cluster.type(1, "muster service rm all && muster node demote node-2 && muster node demote node-3")
                .ok();
    }

    private void awaitProblem(String text) {
        Eventually.within(
                DEADLINE,
                () -> assertThat(cluster.type(1, "muster status").out()).contains(text));
    }

    private Run sql(String service, String statement) {
        return cluster.type(
                1,
                "muster exec -e PGPASSWORD=x " + service + " psql -h 127.0.0.1 -U postgres -Atc '" + statement + "'");
    }

    private void awaitSql(String service, String query, String result) {
        Eventually.within(
                DEADLINE, () -> assertThat(sql(service, query).out().strip()).isEqualTo(result));
    }
}
