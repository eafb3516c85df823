package dev.muster.manager.consequence;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.ApplyStackRequest;
import dev.muster.api.Consequence;
import dev.muster.api.DeployRecord;
import dev.muster.api.GetHealthRequest;
import dev.muster.api.HealthProblem;
import dev.muster.api.RemoveServiceRequest;
import dev.muster.api.RemoveStackRequest;
import dev.muster.api.RollBackStackRequest;
import dev.muster.api.Service;
import dev.muster.api.ServiceSpec;
import dev.muster.api.UpdateConfig;
import dev.muster.api.UpdateServiceRequest;
import dev.muster.api.Volume;
import dev.muster.manager.control.Control;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.simulation.Behaviour;
import dev.muster.manager.simulation.Seeds;
import dev.muster.manager.simulation.Simulation;
import dev.muster.manager.simulation.Specs;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.query.StackDeploys;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Whenever a route, a port, a volume or a policy is gone after a change, by whatever way, the list had said so. */
class RandomChangesTest {
    private static final List<String> NAMES = List.of("shop_a", "shop_b", "shop_c");
    private static final List<String> VOLUMES = List.of("v0", "v1", "v2", "v3", "v4");
    private static final int STEPS = 600;

    private enum Way {
        DEPLOY,
        PRUNE,
        COMMIT,
        UPDATE,
        DOCKER_UPDATE,
        ROLLBACK,
        ROLLBACK_TO,
        STACK_ROLLBACK,
        AUTOMATIC_ROLLBACK,
        REMOVAL,
        STACK_REMOVAL
    }

    /** Something that the specs provide, with the words that must announce its end, and those of its warning if it has one. */
    private record Fact(String what, String words, String warning) {}

    private final Random random = new Random(Seeds.FIRST);
    private final Simulation cluster = new Simulation(Seeds.FIRST);
    private final Control control = cluster.control();
    private final Set<Way> haveLost = EnumSet.noneOf(Way.class);

    @Test
    void nothingIsGoneInSilence() {
        cluster.nodes(1);
        cluster.agents().image("bad", new Behaviour.FailsToStart());
        cluster.node(
                cluster.state().nodes().firstKey(),
                node -> node.setDescription(node.getDescription().toBuilder().addAllVolumes(VOLUMES)));

        for (int step = 0; step < STEPS; step++) {
            var way = pick(List.of(Way.values()));
            var before = cluster.state();
            try {
                var said = change(way);
                check(step, way == Way.AUTOMATIC_ROLLBACK ? Way.UPDATE : way, before, said);
            } catch (ControlFailure _) {
                assertThat(cluster.state().version()).isEqualTo(before.version());
            }
            before = cluster.state();
            cluster.run(Duration.ofSeconds(30));
            check(
                    step,
                    Way.AUTOMATIC_ROLLBACK,
                    before,
                    texts(Consequences.between(before, cluster.state(), cluster.now())));
        }

        assertThat(haveLost).as("seed %d", Seeds.FIRST).containsExactly(Way.values());
    }

    private void check(int step, Way way, ClusterState before, List<String> said) {
        var left = facts(cluster.state()).toList();
        var place = "seed " + Seeds.FIRST + ", step " + step + ", " + way;
        for (var fact : facts(before)
                .filter(one -> !left.contains(one) && wasInForce(before, one))
                .toList()) {
            haveLost.add(way);
            assertThat(said).as("%s: %s", place, fact).anyMatch(text -> text.matches(fact.words()));
            if (!fact.warning().isEmpty()
                    && Set.of(Way.COMMIT, Way.DOCKER_UPDATE, Way.AUTOMATIC_ROLLBACK)
                            .contains(way)) {
                assertThat(warnings()).as(place).contains(fact.warning());
            }
        }
        var warnings = warnings();

        left.stream()
                .filter(fact -> !isShared(cluster.state(), fact))
                .forEach(fact -> assertThat(warnings).as(place).doesNotContain(fact.warning()));
        left.stream()
                .filter(fact -> fact.what().startsWith("route") || fact.what().startsWith("port"))
                .forEach(fact -> assertThat(said).as(place).noneMatch(text -> text.matches(fact.words())));
    }

    /** Of the services that share a volume only one decides about its policy, and the loops record which. */
    private static boolean wasInForce(ClusterState state, Fact fact) {
        return !isShared(state, fact)
                || state.volumes().values().stream()
                        .filter(volume -> fact.warning().startsWith(volume.getName()))
                        .map(Volume::getPolicy)
                        .anyMatch(policy -> fact.what().equals("backup")
                                ? !policy.getSchedule().isEmpty()
                                : policy.hasStandby());
    }

    private static boolean isShared(ClusterState state, Fact fact) {
        return living(state).stream()
                        .flatMap(service -> service.getSpec().getTask().getContainer().getMountsList().stream())
                        .filter(mount -> fact.warning().startsWith(mount.getSource()))
                        .count()
                > 1;
    }

    private List<String> warnings() {
        return control.status().get(GetHealthRequest.getDefaultInstance()).getProblemsList().stream()
                .filter(problem -> problem.getTopic() == HealthProblem.Topic.LOSS)
                .map(problem -> problem.getName() + " " + problem.getText())
                .toList();
    }

    /** The oracle. It reads the specs as {@link #spec} writes them, and shares no code with the list. */
    private static Stream<Fact> facts(ClusterState state) {
        var facts = Stream.<Fact>builder();
        for (var service : living(state)) {
            var spec = service.getSpec();
            var route = spec.getAnnotations().getLabelsOrDefault("muster.route", "");
            if (!route.isEmpty()) {
                var host = route.split(",", -1)[0];
                facts.add(new Fact("route", host + " is no longer served", ""));
                if (route.contains("allow=")) {
                    facts.add(new Fact("networks", host + " is (no longer served|open to all addresses)", ""));
                }
            }
            spec.getEndpoint()
                    .getPortsList()
                    .forEach(port -> facts.add(
                            new Fact("port", "port " + port.getPublishedPort() + " is no longer published", "")));
            for (var mount : spec.getTask().getContainer().getMountsList()) {
                var name = mount.getSource();
                facts.add(new Fact(
                        "volume", ".*no longer sees the data in " + name + "|" + name + " keeps its data, but .*", ""));
                if (mount.getVolume().containsLabels("muster.backup")) {
                    facts.add(new Fact("backup", name + " is no longer backed up", name + " is no longer backed up"));
                }
                if (mount.getVolume().containsLabels("muster.standby")) {
                    var words = name + " no longer has a standby copy";
                    facts.add(new Fact("standby", words, words));
                }
            }
        }
        return facts.build();
    }

    private static List<Service> living(ClusterState state) {
        return state.services().values().stream()
                .filter(service -> !service.getPendingDelete())
                .toList();
    }

    /** Returns what the caller is told. */
    private List<String> change(Way way) {
        var services = living(cluster.state());
        var service = services.isEmpty() ? Service.getDefaultInstance() : pick(services);
        var name = service.getSpec().getAnnotations().getName();
        var update = UpdateServiceRequest.newBuilder()
                .setId(services.isEmpty() ? "none" : service.getId())
                .setVersion(service.getMeta().getVersion())
                .setShowsConsequences(true);
        return switch (way) {
            case DEPLOY, PRUNE -> {
                var request = stack().setPrune(way == Way.PRUNE).setShowsConsequences(true);
                var shown =
                        control.stacks().apply(request.clone().setDryRun(true).build());
                assertThat(control.stacks().apply(request.build()).getConsequencesList())
                        .isEqualTo(shown.getConsequencesList());
                yield texts(shown.getConsequencesList());
            }
            case COMMIT ->
                texts(control.stacks()
                        .apply(stack().setPrune(true).build(), "commit", (_, _) -> {})
                        .getConsequencesList());
            case UPDATE -> update(update.setSpec(spec(name)));
            case AUTOMATIC_ROLLBACK -> update(update.setSpec(Specs.image(spec(name), "bad")));
            case DOCKER_UPDATE ->
                control.services()
                        .update(update.setSpec(spec(name))
                                .setShowsConsequences(false)
                                .build())
                        .getWarningsList();
            case ROLLBACK -> update(update.setRollback(true));
            case ROLLBACK_TO -> update(update.setRollback(true).setToRevision(Math.max(1, service.getRevision() - 1)));
            case STACK_ROLLBACK -> {
                long newest = StackDeploys.of(cluster.state(), "shop").stream()
                        .mapToLong(DeployRecord::getNumber)
                        .max()
                        .orElse(1);
                var request = RollBackStackRequest.newBuilder()
                        .setName("shop")
                        .setTo(Math.max(1, newest - random.nextInt(3)));
                yield texts(control.stacks()
                        .rollBack(request.setShowsConsequences(true).build())
                        .getPlan()
                        .getConsequencesList());
            }
            case REMOVAL ->
                texts(control.services()
                        .remove(RemoveServiceRequest.newBuilder()
                                .setId(update.getId())
                                .build())
                        .getConsequencesList());
            case STACK_REMOVAL ->
                texts(control.stacks()
                        .remove(RemoveStackRequest.newBuilder()
                                .setNamespace("shop")
                                .build())
                        .getConsequencesList());
        };
    }

    private List<String> update(UpdateServiceRequest.Builder request) {
        return texts(control.services().update(request.build()).getConsequencesList());
    }

    private static List<String> texts(List<Consequence> consequences) {
        return consequences.stream().map(Consequence::getText).toList();
    }

    private ApplyStackRequest.Builder stack() {
        var request = ApplyStackRequest.newBuilder().setResolveImage(ApplyStackRequest.ResolveImage.NEVER);
        request.getStackBuilder().setNamespace("shop");
        new TreeSet<>(List.of(pick(NAMES), pick(NAMES)))
                .forEach(name -> request.getStackBuilder().addServices(spec(name)));
        return request;
    }

    /** Services compete for few hosts, ports and volumes, so that these also pass from one to another. */
    private ServiceSpec.Builder spec(String name) {
        var spec = Specs.image(Specs.replicated(name, 1), "of-" + name)
                .setUpdate(Specs.update(1, Duration.ZERO).setFailureAction(UpdateConfig.FailureAction.ROLLBACK));
        Specs.labelled(spec, "com.docker.stack.namespace", "shop");
        if (random.nextBoolean()) {
            var route = "site" + random.nextInt(6) + ".example.com,tls=off";
            Specs.labelled(spec, "muster.route", route + (random.nextBoolean() ? ",allow=10.0.0.0/8" : ""));
        }
        if (random.nextBoolean()) {
            Specs.published(spec, 80, 8000 + 2 * random.nextInt(6));
        }
        if (random.nextInt(4) > 0) {
            var volume = Specs.addVolume(spec, pick(VOLUMES), pick(List.of("/data", "/data", "/other")))
                    .getVolumeBuilder();
            if (random.nextBoolean()) {
                volume.putLabels("muster.backup", "@daily");
            }
            if (random.nextBoolean()) {
                volume.putLabels("muster.standby", "1m");
            }
        }
        return spec;
    }

    private <T> T pick(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }
}
