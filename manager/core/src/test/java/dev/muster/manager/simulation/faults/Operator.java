package dev.muster.manager.simulation.faults;

import com.google.protobuf.ByteString;
import dev.muster.api.Availability;
import dev.muster.api.CreateSecretRequest;
import dev.muster.api.CreateServiceRequest;
import dev.muster.api.GetNodeRequest;
import dev.muster.api.GetServiceRequest;
import dev.muster.api.ListSecretsRequest;
import dev.muster.api.RemoveNodeRequest;
import dev.muster.api.RemoveServiceRequest;
import dev.muster.api.ReplaceTaskRequest;
import dev.muster.api.Secret;
import dev.muster.api.SecretSpec;
import dev.muster.api.Service;
import dev.muster.api.ServiceSpec;
import dev.muster.api.StartServiceRequest;
import dev.muster.api.StopServiceRequest;
import dev.muster.api.UpdateNodeRequest;
import dev.muster.api.UpdateSecretRequest;
import dev.muster.api.UpdateServiceRequest;
import dev.muster.manager.control.Control;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.simulation.Specs;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/**
 * A user with their own services and their own counter secret. The user sends one request after the other to any
 * manager, through the real control service, and records the acknowledged ones in the {@link Ledger}. A request whose
 * manager dies before it answers is not acknowledged.
 */
final class Operator {
    private static final Duration MAX_THOUGHT = Duration.ofSeconds(5);

    /** After this a user tries something else, whatever became of the last attempt. */
    private static final Duration TIMEOUT = Duration.ofSeconds(50);

    /** One in this many operations on a node removes it. */
    private static final int NODES_KEPT = 4;

    private static final List<String> IMAGES = List.of("v1", "v2", "v3", "v4", WorkerProcess.BAD, WorkerProcess.SHAKY);

    private final String name;
    private final List<String> services;
    private final List<String> nodes;
    private final List<SimulatedManager> managers;
    private final Timeline timeline;
    private final History history;
    private final Ledger ledger;
    private final Events events;
    private final SplittableRandom random;
    private boolean over;
    private long turns;

    Operator(
            String name,
            List<String> services,
            List<String> nodes,
            List<SimulatedManager> managers,
            Timeline timeline,
            History history,
            Ledger ledger,
            Events events,
            SplittableRandom random) {
        this.name = name;
        this.services = services;
        this.nodes = nodes;
        this.managers = managers;
        this.timeline = timeline;
        this.history = history;
        this.ledger = ledger;
        this.events = events;
        this.random = random;
    }

    void begin() {
        think(++turns);
    }

    void end() {
        over = true;
    }

    private void think(long turn) {
        timeline.after(Duration.ofNanos(random.nextLong(MAX_THOUGHT.toNanos())), () -> {
            if (!over && turn == turns) {
                ask(turn);
            }
        });
    }

    private void ask(long turn) {
        var manager = random.nextInt(3) > 0
                ? managers.stream().filter(SimulatedManager::leads).findFirst().orElse(managers.getFirst())
                : managers.get(random.nextInt(managers.size()));
        timeline.after(TIMEOUT, () -> next(turn));
        if (!manager.host().up()) {
            think(turn);
            return;
        }
        var wish = wish();
        manager.host().fork(name, () -> {
            try {
                wish.accept(manager.control());
            } catch (ControlFailure e) {
                events.add(name + " is refused by " + manager.host().name() + ": " + e.getMessage());
            }
            timeline.soon(() -> next(turn));
        });
    }

    private void next(long turn) {
        if (turn == turns) {
            think(++turns);
        }
    }

    private Consumer<Control> wish() {
        var service = services.get(random.nextInt(services.size()));
        return switch (random.nextInt(14)) {
            case 0, 1, 2 -> this::count;
            case 3, 4 -> this::look;
            case 5 -> control -> remove(control, service);
            case 6 -> control -> scale(control, service);
            case 7 -> control -> rollBack(control, service);
            case 8 -> random.nextInt(NODES_KEPT) == 0 ? this::removeNode : this::setAvailability;
            case 9 -> control -> stopOrStart(control, find(control, service));
            case 10 -> control -> replace(control, service);
            default -> control -> update(control, service);
        };
    }

    private String secret() {
        return name + "-secret";
    }

    /** Writes the next number. */
    private void count(Control control) {
        var before = stored(control);
        long value = ledger.attempt(secret());
        if (before.isEmpty()) {
            control.secrets()
                    .create(CreateSecretRequest.newBuilder()
                            .setSpec(counting(value))
                            .build());
        } else {
            control.secrets()
                    .update(UpdateSecretRequest.newBuilder()
                            .setId(before.get().getId())
                            .setVersion(before.get().getMeta().getVersion())
                            .setSpec(counting(value).clearData())
                            .build());
        }
        written(value);
    }

    private Optional<Secret> stored(Control control) {
        return control.secrets().list(ListSecretsRequest.getDefaultInstance()).getSecretsList().stream()
                .filter(secret -> secret.getSpec().getAnnotations().getName().equals(secret()))
                .findFirst();
    }

    private void written(long value) {
        events.add(name + " has counted to " + value);
        ledger.acknowledged(secret(), value, history.current());
    }

    private SecretSpec.Builder counting(long value) {
        var spec = SecretSpec.newBuilder().setData(ByteString.copyFromUtf8("secret"));
        spec.getAnnotationsBuilder().setName(secret()).putLabels(Ledger.LABEL, Long.toString(value));
        return spec;
    }

    private void look(Control control) {
        long acknowledged = ledger.acknowledged(secret());
        long value = stored(control)
                .map(secret -> Ledger.count(secret.getSpec().getAnnotations().getLabelsMap()))
                .orElse(0L);
        ledger.read(secret(), value, acknowledged);
    }

    private void update(Control control, String service) {
        var image = IMAGES.get(random.nextInt(IMAGES.size()));
        try {
            var before = find(control, service);
            var spec = Specs.image(before.getSpec().toBuilder(), image);
            change(control, before, RandomSpecs.builtForAny(spec, random), "runs " + image);
        } catch (ControlFailure e) {
            if (String.valueOf(e.getMessage()).endsWith("not found")) {
                create(control, service);
            } else {
                throw e;
            }
        }
    }

    private void create(Control control, String service) {
        var created = control.services()
                .create(CreateServiceRequest.newBuilder()
                        .setSpec(RandomSpecs.service(service, random))
                        .build())
                .getService();
        events.add(name + " has created " + service + " " + created.getId());
        ledger.acknowledgedService(created.getId(), created.getMeta().getVersion(), history.current());
    }

    private void scale(Control control, String service) {
        var before = find(control, service);
        if (before.getSpec().hasReplicated()) {
            var spec = before.getSpec().toBuilder();
            int replicas = random.nextInt(7);
            spec.getReplicatedBuilder().setReplicas(replicas);
            change(control, before, spec, "has " + replicas + " replicas");
        }
    }

    private void change(Control control, Service before, ServiceSpec.Builder spec, String what) {
        var after = control.services()
                .update(Specs.updateOf(before).setSpec(spec).build())
                .getService();
        events.add(name + ": " + before.getSpec().getAnnotations().getName() + " " + what);
        ledger.acknowledgedService(after.getId(), after.getMeta().getVersion(), history.current());
    }

    private void rollBack(Control control, String service) {
        var before = find(control, service);
        if (before.hasPreviousSpec()) {
            var after = control.services()
                    .update(UpdateServiceRequest.newBuilder()
                            .setId(before.getId())
                            .setVersion(before.getMeta().getVersion())
                            .setRollback(true)
                            .build())
                    .getService();
            events.add(name + " has rolled " + service + " back");
            ledger.acknowledgedService(after.getId(), after.getMeta().getVersion(), history.current());
        }
    }

    private void stopOrStart(Control control, Service before) {
        var after = (before.hasStopped()
                        ? control.services()
                                .start(StartServiceRequest.newBuilder()
                                        .setId(before.getId())
                                        .build())
                        : control.services()
                                .stop(StopServiceRequest.newBuilder()
                                        .setId(before.getId())
                                        .build()))
                .getService();
        events.add(name + (before.hasStopped() ? " has started " : " has stopped ") + before.getId());
        ledger.acknowledgedService(after.getId(), after.getMeta().getVersion(), history.current());
    }

    private void replace(Control control, String service) {
        var tasks = List.copyOf(
                history.current().tasksByService(find(control, service).getId()));
        if (!tasks.isEmpty()) {
            var task = tasks.get(random.nextInt(tasks.size())).getId();
            control.tasks()
                    .requestReplacement(
                            ReplaceTaskRequest.newBuilder().setId(task).build());
            events.add(name + " has replaced " + task);
        }
    }

    private void remove(Control control, String service) {
        var before = find(control, service);
        ledger.removing(before.getId());
        control.services()
                .remove(RemoveServiceRequest.newBuilder().setId(before.getId()).build());
        events.add(name + " has removed " + service);
        ledger.removedService(before.getId(), history.current());
    }

    private void setAvailability(Control control) {
        if (nodes.isEmpty()) {
            return;
        }
        var node = nodes.get(random.nextInt(nodes.size()));
        var availability = Availability.forNumber(random.nextInt(3));
        setAvailability(control, node, availability);
    }

    private void setAvailability(Control control, String nodeId, Availability availability) {
        var before = control.nodes()
                .get(GetNodeRequest.newBuilder().setId(nodeId).build())
                .getNode();
        if (before.getSpec().getAvailability() != availability) {
            control.nodes()
                    .update(UpdateNodeRequest.newBuilder()
                            .setId(nodeId)
                            .setVersion(before.getMeta().getVersion())
                            .setSpec(before.getSpec().toBuilder().setAvailability(availability))
                            .build());
            events.add(name + ": " + nodeId + " is " + availability);
        }
    }

    /** Removes the last node by force: it is never needed again. */
    private void removeNode(Control control) {
        if (!nodes.isEmpty()) {
            var node = nodes.getLast();
            control.nodes()
                    .remove(RemoveNodeRequest.newBuilder()
                            .setId(node)
                            .setForce(true)
                            .build());
            events.add(name + " has removed " + node);
            ledger.removedNode(node, history.current());
        }
    }

    private static Service find(Control control, String service) {
        return control.services()
                .get(GetServiceRequest.newBuilder().setId(service).build())
                .getService();
    }

    /** Whether all is as {@link #putRight} leaves it. */
    boolean isContent() {
        var state = history.current();
        return nodes.stream()
                        .flatMap(node -> state.node(node).stream())
                        .allMatch(node -> node.getSpec().getAvailability() == Availability.AVAILABILITY_ACTIVE)
                && services.stream()
                        .flatMap(service -> state.serviceNamed(service).stream())
                        .allMatch(service -> !service.hasStopped()
                                && RandomSpecs.modest(service.getSpec()).build().equals(service.getSpec()));
    }

    /** Wants only what is possible, and asks until it is granted. Inside a fiber. */
    void putRight(Control control) {
        for (var node : nodes) {
            if (history.current().node(node).isPresent()) {
                setAvailability(control, node, Availability.AVAILABILITY_ACTIVE);
            }
        }
        for (var service : services) {
            if (history.current().serviceNamed(service).isPresent()) {
                var before = find(control, service);
                change(control, before, RandomSpecs.modest(before.getSpec()), "is as it is to stay");
                if (before.hasStopped()) {
                    stopOrStart(control, before);
                }
            }
        }
    }
}
