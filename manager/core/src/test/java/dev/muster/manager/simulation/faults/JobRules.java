package dev.muster.manager.simulation.faults;

import dev.muster.api.ChangeSet;
import dev.muster.api.ClusterLogin;
import dev.muster.api.CreateServiceRequest;
import dev.muster.api.FollowedStack;
import dev.muster.api.HostCertificate;
import dev.muster.api.Kind;
import dev.muster.api.ReplicatedMode;
import dev.muster.api.Secret;
import dev.muster.manager.monitoring.notify.NotificationQueue;
import dev.muster.manager.simulation.Specs;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterReducer;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.query.FollowedStacks;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Gives each of the leader's jobs something to do, and checks what it promises. */
final class JobRules implements History.Observer {
    private static final String HOST = "shop.example.com";
    private static final String SERVICE = "followed";

    private final OutsideServers servers;

    /** By their numbers. A message that was sent without ever being stored is empty. */
    private final List<String> queued = new ArrayList<>();

    JobRules(OutsideServers servers) {
        this.servers = servers;
    }

    /** Returns whether all is stored. Inside a fiber; may be repeated. */
    boolean create(SimulatedManager leader) {
        var state = leader.states().current();
        if (state.logins().isEmpty()) {
            return leader.proposer().propose(settings(leader, state)).accepted() && create(leader);
        }
        if (state.serviceNamed(SERVICE).isEmpty()) {
            var spec = Specs.service(SERVICE)
                    .setReplicated(ReplicatedMode.newBuilder().setReplicas(0));
            spec.getTaskBuilder().getContainerBuilder().setImage(servers.image());
            spec.getAnnotationsBuilder().putLabels("muster.follow", "1m").putLabels("muster.route", HOST + ",port=80");
            leader.control()
                    .services()
                    .create(CreateServiceRequest.newBuilder().setSpec(spec).build());
        }
        return true;
    }

    private ChangeSet settings(SimulatedManager leader, ClusterState state) {
        var cluster = state.cluster().orElseThrow().toBuilder();
        cluster.getSpecBuilder()
                .setNotifySecret("webhook")
                .getRoutesBuilder()
                .getAcmeBuilder()
                .setEmail("ops@example.com");
        List.of("first", "second").forEach(text -> NotificationQueue.add(cluster.getNotificationsBuilder(), text));
        var secret = Secret.newBuilder().setId("webhook");
        secret.getSpecBuilder().getAnnotationsBuilder().setName("webhook");
        var stack = FollowedStack.newBuilder().setId("shop").setOwner("root");
        stack.getSourceBuilder()
                .setUrl("https://git.example/shop")
                .addFiles("stack.yml")
                .setNoResolveImage(true);
        return new ChangeSetBuilder(leader.host().wallClock(), "test")
                .create(secret.build())
                .update(cluster.build())
                .create(stack.build())
                .create(ClusterLogin.newBuilder()
                        .setId(OutsideServers.REGISTRY)
                        .setHelper("cloud")
                        .build())
                .build();
    }

    @Override
    public void committed(ClusterState before, ClusterReducer.Applied step) {
        if (!step.touched().touches(Kind.KIND_CLUSTER)) {
            return;
        }
        var queue = step.state().cluster().orElseThrow().getNotifications();
        while (queued.size() < queue.getFirst() + queue.getQueueCount()) {
            long index = queued.size() - queue.getFirst();
            queued.add(index < 0 ? "" : queue.getQueue((int) index));
        }
        var rest = servers.received();
        for (var message : queued.subList(0, (int) queue.getFirst())) {
            int index = rest.indexOf(message);
            if (index < 0 && !message.isEmpty()) {
                throw new Violation(
                        Rule.NOTIFICATIONS,
                        "'" + message + "' has left the queue, but the webhook has got " + servers.received());
            }
            rest = rest.subList(index + 1, rest.size());
        }
    }

    /** The first promise that is not kept yet. The login comes first, because the tag needs it. */
    Optional<Violation> missing(ClusterState state) {
        var login = state.logins().get(OutsideServers.REGISTRY);
        if (!login.getAuth().equals(servers.auth())) {
            return Optional.of(new Violation(Rule.LOGINS, "the login has an old password: " + login.getStatus()));
        }
        if (!image(state, SERVICE).equals(servers.image())) {
            return Optional.of(new Violation(Rule.FOLLOWING, "the service has " + image(state, SERVICE)));
        }
        if (!image(state, "shop_web").endsWith(servers.commit())) {
            return Optional.of(new Violation(Rule.FOLLOWING, "the stack is " + FollowedStacks.all(state)));
        }
        var certificate = state.certificates().getOrDefault("acme:" + HOST, HostCertificate.getDefaultInstance());
        if (certificate.getChainPem().isEmpty()) {
            return Optional.of(new Violation(Rule.CERTIFICATES, HOST + " has none: " + certificate.getProblem()));
        }
        var waiting = state.cluster().orElseThrow().getNotifications().getQueueList();
        return waiting.stream()
                .findFirst()
                .map(text -> new Violation(Rule.NOTIFICATIONS, "'" + text + "' still waits"));
    }

    private static String image(ClusterState state, String service) {
        return state.serviceNamed(service)
                .map(found -> found.getSpec().getTask().getContainer().getImage())
                .orElse("");
    }
}
