package dev.muster.manager.node.dispatcher;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import dev.muster.api.CertificateIssuer;
import dev.muster.api.Cluster;
import dev.muster.api.ClusterLogin;
import dev.muster.api.Config;
import dev.muster.api.FeatureLevel;
import dev.muster.api.HostCertificate;
import dev.muster.api.Ids;
import dev.muster.api.Secret;
import dev.muster.api.SessionMessage;
import dev.muster.api.StorageOperation;
import dev.muster.api.StoredObject;
import dev.muster.manager.control.route.RouteFixture;
import dev.muster.manager.state.ClusterStateBuilder;
import dev.muster.manager.state.ClusterStates;
import dev.muster.manager.state.LocalLog;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/**
 * What the dispatcher sends to workers, from a state with an object of each kind whose texts are all {@link Markers}.
 * Node 1 serves the routes, node 2 runs the database, and node 3 has no task.
 */
class WorkerSecretsTest {
    /** The manual's security page must name whatever is secret among these. */
    private static final Set<String> FOR_ALL_WORKERS = Set.of(
            "cluster.root_ca.certificate_pem",
            "cluster.spec.log_driver.name",
            "cluster.spec.log_driver.options.key",
            "cluster.spec.log_driver.options.value",
            "cluster.trust_rules.keys.der",
            "cluster.trust_rules.keys.id",
            "cluster.trust_rules.pattern",
            "node.description.closed_to_containers",
            "node.id",
            "node.manager_status.address");

    /** The fields of the cluster that some workers get, as a whole or in part. */
    private static final String SHARED_FIELDS = """
            spec root_ca data_path_port backup_target trust_rules floating_addresses
            """;

    private static final String MANAGERS_FIELDS = """
            id meta default_address_pools subnet_size feature_level converted_level removed_nodes epoch
            active_data_key unlock_key
            subnet_cursor data_key_rotation spec_changed_after api_clients dashboard vni_cursor last_backup saved_states
            notifications heartbeat_failure most_managers from_swarm kept_volumes stack_key_seeds unseen_losses
            unconfirmed_restore
            """;

    private final ClusterStateBuilder state = new ClusterStateBuilder(Cluster3.initial());

    WorkerSecretsTest() {
        for (var kind : StoredObject.getDescriptor().getFields()) {
            var object = StoredObject.newBuilder().newBuilderForField(kind);
            if (!(object instanceof Cluster.Builder)) {
                state.put(Markers.fill(kind.getName(), object).build());
            }
        }
        var cluster =
                Markers.fill("cluster", Cluster.newBuilder()).setId("0cluster").setFeatureLevel(FeatureLevel.CURRENT);
        cluster.getSpecBuilder()
                .clearHeartbeatPeriod()
                .getRoutesBuilder()
                .clearDashboard()
                .clearConstraints()
                .addConstraints("node.id==node1");
        state.put(cluster.clearUnconfirmedRestore().build());
        addRoute();
        addDatabase();
    }

    private void addRoute() {
        var web = Cluster3.web().toBuilder();
        web.getSpecBuilder().getAnnotationsBuilder().putLabels("muster.route", "a.test,users=staff");
        var users = Secret.newBuilder().setId("0staff");
        users.getSpecBuilder()
                .setData(ByteString.copyFromUtf8("one:" + RouteFixture.HASH))
                .getAnnotationsBuilder()
                .setName("staff");
        state.put(web.build())
                .put(users.build())
                .put(Markers.fill("acme", CertificateIssuer.newBuilder())
                        .setId("acme")
                        .build())
                .put(Markers.fill("route", HostCertificate.newBuilder())
                        .setId("acme:a.test")
                        .build());
    }

    private void addDatabase() {
        var database = Cluster3.database().toBuilder().setRevision(2);
        database.getSpecBuilder()
                .getTaskBuilder()
                .getContainerBuilder()
                .setImage("r.example/postgres")
                .addEnv(Markers.of("db.variable"))
                .addArgs(Markers.of("db.argument"))
                .getPullBuilder()
                .setRegistryAuth(Markers.of("db.registry_auth"));
        var secret = Secret.newBuilder().setId("0secret");
        secret.getSpecBuilder().setData(ByteString.copyFromUtf8(Markers.of("db.secret")));
        var config = Config.newBuilder().setId("0config");
        config.getSpecBuilder().setData(ByteString.copyFromUtf8(Markers.of("db.config")));
        state.put(database.build())
                .put(Cluster3.databaseTask("db1", "node2").toBuilder()
                        .setRevision(2)
                        .build())
                .put(secret.build())
                .put(config.build())
                .put(Markers.fill("login", ClusterLogin.newBuilder())
                        .setId("r.example")
                        .build());
    }

    /** All messages of a new session. */
    private List<Message> sentTo(String nodeId) {
        var log = new LocalLog(new ClusterStates(state.build()));
        var dispatcher = new Dispatcher(
                log.states(), log, 2, () -> Cluster3.NOW, () -> 1, new SplittableRandom(4), Optional::empty);
        var stream = new FakeStream<SessionMessage>();
        var request = DispatcherFixture.request(nodeId).toBuilder();
        request.getDescriptionBuilder().setFeatureLevel(FeatureLevel.CURRENT);
        var session = dispatcher.register(
                nodeId, "192.168.0." + nodeId.substring(4), request.build(), LatestOnlyStream.to(stream));
        dispatcher.passUpdates();
        var messages =
                new ArrayList<Message>(dispatcher.openFeed(session, List.of()).poll());
        messages.addAll(stream.sent);
        return messages;
    }

    /** The markers that this node gets, and not every worker. */
    private SortedSet<String> onlyFor(String nodeId) {
        var paths = Markers.in(sentTo(nodeId));
        paths.removeAll(FOR_ALL_WORKERS);
        return paths;
    }

    @Test
    void eachFieldOfTheClusterIsEitherSharedOrForManagers() {
        assertThat(Cluster.getDescriptor().getFields())
                .extracting(FieldDescriptor::getName)
                .as("decide whether workers may get a new field, and see manager/docs/worker-trust.md")
                .containsExactlyInAnyOrder((SHARED_FIELDS + MANAGERS_FIELDS).split("\\s+"));
        var fields = List.of(MANAGERS_FIELDS.split("\\s+"));
        for (var nodeId : List.of("node1", "node2", "node3")) {
            assertThat(Markers.in(sentTo(nodeId)))
                    .filteredOn(path -> path.startsWith("cluster."))
                    .noneMatch(path -> fields.contains(path.split("\\.", 3)[1]));
        }
    }

    @Test
    void aWorkerWithoutTasksGetsOnlyTheCommonSettings() {
        assertThat(Markers.in(sentTo("node3"))).containsExactlyInAnyOrderElementsOf(FOR_ALL_WORKERS);
    }

    @Test
    void aWorkerGetsWhatItsTaskNeedsAndNoMore() {
        assertThat(onlyFor("node2"))
                .containsExactly(
                        "db.argument", "db.config", "db.registry_auth", "db.secret", "db.variable", "login.auth");
    }

    @Test
    void onlyANodeThatServesRoutesGetsTheirKeysAndHashesAndNoneGetsTheIssuersKey() {
        assertThat(onlyFor("node1"))
                .containsExactly(
                        "acme.thumbprint",
                        "cluster.spec.routes.proxy_protocol",
                        "cluster.spec.routes.trusted_proxies",
                        "route.chain_pem",
                        "route.key_pem");
        assertThat(sentTo("node1").toString()).contains(RouteFixture.HASH);
        assertThat(sentTo("node2") + " " + sentTo("node3")).doesNotContain(RouteFixture.HASH);
    }

    @Test
    void onlyTheNodeThatUsesTheBackupTargetGetsItAndNeverTheStatePassword() {
        var receivers = new TreeSet<String>();
        for (var type : EnumSet.complementOf(EnumSet.of(StorageOperation.Type.UNRECOGNIZED))) {
            for (var step : EnumSet.complementOf(EnumSet.of(StorageOperation.Step.UNRECOGNIZED))) {
                state.put(operation(type, step).build());
                for (var nodeId : List.of("node1", "node2", "node3")) {
                    var paths = Markers.in(sentTo(nodeId));
                    paths.removeIf(path -> !path.startsWith("cluster.backup_target."));
                    if (!paths.isEmpty()) {
                        assertThat(paths)
                                .allMatch(path -> path.startsWith("cluster.backup_target.volumes."))
                                .contains("cluster.backup_target.volumes.password");
                        assertThat(step).isIn(StorageOperation.Step.COPYING, StorageOperation.Step.SWITCHING);
                        receivers.add(type + " " + nodeId);
                    }
                }
            }
        }
        assertThat(receivers).containsExactly("BACKUP node2", "PRUNE node3", "RESTORE node3");
    }

    @Test
    void theTargetOfAMoveGetsOnlyRegistryLoginsUntilItHasTheTask() {
        state.put(operation(StorageOperation.Type.MOVE, StorageOperation.Step.PREPARING)
                .addPrepared(Ids.revision("0db", 2))
                .build());

        assertThat(onlyFor("node3")).containsExactly("db.registry_auth", "login.auth");
    }

    private static StorageOperation.Builder operation(StorageOperation.Type type, StorageOperation.Step step) {
        return StorageOperation.newBuilder()
                .setId("0operation")
                .setType(type)
                .setStep(step)
                .setFrom("node2")
                .setTo("node3");
    }
}
