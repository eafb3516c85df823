package dev.muster.fuzz;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.muster.api.ChangeSet;
import dev.muster.api.Cluster;
import dev.muster.api.Node;
import dev.muster.api.NodeRole;
import dev.muster.api.RootCa;
import dev.muster.api.ServiceLogsResponse;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.docker.cluster.ClusterRoutes;
import dev.muster.docker.cluster.EventFeed;
import dev.muster.docker.cluster.EventRoutes;
import dev.muster.docker.cluster.NodeNetworks;
import dev.muster.docker.request.VersionNegotiation;
import dev.muster.http.Handler;
import dev.muster.http.HttpCaller;
import dev.muster.http.Router;
import dev.muster.manager.control.Control;
import dev.muster.manager.control.backup.Repositories;
import dev.muster.manager.control.gate.Gate;
import dev.muster.manager.control.node.Deliveries;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.control.service.ImageResolver;
import dev.muster.manager.monitoring.health.HealthCache;
import dev.muster.manager.node.usage.UsageView;
import dev.muster.manager.security.trust.ExternalAuthority;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterReducer;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.ClusterStates;
import dev.muster.manager.state.ProposalResult;
import dev.muster.manager.state.proposal.EntryBounds;
import dev.muster.manager.state.proposal.Proposer;
import dev.muster.pki.CertificateAuthority;
import dev.muster.pki.JoinToken;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;

/** The API of a manager whose cluster is one value in memory, without nodes, registries or other managers to query. */
public final class MemoryCluster {
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

    /** Later than every time that a request can name: nobody waits for events to come. */
    private static final Instant AFTER_ALL = Instant.ofEpochSecond(100_000_000_001L);

    private final Handler api;
    private ClusterStates states = new ClusterStates();
    private Control control = control(states);

    MemoryCluster() {
        var router = new Router(new Gate(_ -> HttpCaller.ROOT));
        new ClusterRoutes(() -> control, NodeNetworks.NONE, () -> NOW).addTo(router);
        new EventRoutes(new EventFeed(Optional::empty, () -> NOW), () -> AFTER_ALL).addTo(router);
        api = new VersionNegotiation(router, "1");
    }

    public static Control control(ClusterStates states) {
        return Control.of(
                new Reducing(states),
                states,
                (_, _) -> new ImageResolver.Unresolved("there is no registry"),
                (_, _, sink) -> sink.send(ServiceLogsResponse.getDefaultInstance()),
                _ -> {
                    throw ControlFailure.unavailable("there are no containers");
                },
                ExternalAuthority.NONE,
                Repositories.NONE,
                new Deliveries.Senders((_, _) -> Optional.empty(), () -> {}),
                Optional.empty(),
                Map.of(),
                Map::of,
                new HealthCache(() -> UsageView.NOTHING, () -> NOW),
                () -> NOW,
                new Random(7),
                new SecureRandom());
    }

    /** Applies each change set immediately, as an entry of its own. */
    private record Reducing(ClusterStates states) implements Proposer {
        @Override
        public synchronized List<ProposalResult> propose(List<ChangeSet> changeSets) {
            return changeSets.stream().map(this::apply).toList();
        }

        private ProposalResult apply(ChangeSet changeSet) {
            if (EntryBounds.tooLarge(changeSet)) {
                return EntryBounds.refusal(changeSet);
            }
            var applied = ClusterReducer.apply(states.current(), changeSet);
            states.publish(applied.state(), applied.touched());
            return applied.verdicts().getFirst().result();
        }

        @Override
        public ClusterState read() {
            return states.current();
        }
    }

    /** Forgets everything that has been changed since. */
    void become(ClusterState state) {
        states = new ClusterStates(state);
        control = control(states);
    }

    /** A cluster with one of each kind, all of them in use. */
    static ClusterState example() {
        var cluster = new MemoryCluster();
        var node = Node.newBuilder().setId("n1").setRole(NodeRole.ROLE_MANAGER);
        node.getDescriptionBuilder().setHostname("w1");
        var random = new SecureRandom();
        var root = CertificateAuthority.create(random, NOW);
        var trust = RootCa.newBuilder()
                .setCertificatePem(ByteString.copyFrom(root.certificatePem()))
                .setKeyPem(ByteString.copyFrom(root.keyPem()))
                .setWorkerTokenSecret(JoinToken.newSecret(random))
                .setManagerTokenSecret(JoinToken.newSecret(random));
        cluster.put(Cluster.newBuilder().setId("c1").setRootCa(trust).build(), node.build());
        cluster.ask("POST /networks/create", "{\"Name\":\"mesh\",\"Driver\":\"overlay\",\"Attachable\":true}");
        cluster.ask("POST /secrets/create", "{\"Name\":\"word\",\"Data\":\"b25l\"}");
        cluster.ask("POST /configs/create", "{\"Name\":\"more\",\"Data\":\"b25l\"}");
        cluster.ask("POST /services/create", """
            {"Name":"web","TaskTemplate":{"ContainerSpec":{"Image":"nginx"},"Networks":[{"Target":"mesh"}]}}\
            """);
        var service = cluster.states.current().serviceNamed("web").orElseThrow();
        cluster.put(Task.newBuilder()
                .setId("t1")
                .setServiceId(service.getId())
                .setRevision(service.getRevision())
                .setSlot(1)
                .setNodeId("n1")
                .setDesiredState(TaskState.TASK_RUNNING)
                .build());
        return cluster.states.current();
    }

    private void put(Message... objects) {
        var changes = new ChangeSetBuilder(NOW, "test");
        for (Message object : objects) {
            changes.create(object);
        }
        if (!new Reducing(states).propose(changes.build()).accepted()) {
            throw new AssertionError("the example is refused");
        }
    }

    ClusterState state() {
        return states.current();
    }

    /** The answer, with its head. */
    String ask(String methodAndTarget, String body) {
        return send(
                methodAndTarget + " HTTP/1.1\r\nHost: docker\r\nContent-Type: application/json\r\nContent-Length: "
                        + body.getBytes(StandardCharsets.UTF_8).length + "\r\n\r\n",
                body);
    }

    /** The same, with a head as the client writes it. */
    String send(String head, String body) {
        String sent = head + new String(body.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
        return new Wire(api).answers(sent, sent.length());
    }
}
