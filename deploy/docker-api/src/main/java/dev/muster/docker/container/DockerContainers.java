package dev.muster.docker.container;

import dev.muster.api.ExecInput;
import dev.muster.api.ExecOrder;
import dev.muster.api.ExecOutput;
import dev.muster.api.RelayInput;
import dev.muster.api.RelayOutput;
import dev.muster.docker.container.ContainerPlaces.Place;
import dev.muster.http.Exchange;
import dev.muster.http.HttpFailure;
import dev.muster.http.Route;
import dev.muster.http.Router;
import dev.muster.manager.control.Control;
import dev.muster.manager.control.container.ContainerCalls;
import dev.muster.manager.control.container.Execs;
import dev.muster.manager.write.AuditLog;
import dev.muster.manager.write.CurrentActor;
import dev.muster.rpc.Conversation;
import dev.muster.rpc.Recorded;
import dev.muster.rpc.RpcCode;
import dev.muster.rpc.RpcFailure;
import dev.muster.rpc.Rule;
import dev.muster.worker.container.ContainerFailure;
import dev.muster.worker.container.Containers;
import dev.muster.worker.container.TaskContainer;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * Individual containers for Docker's clients. This node's containers need no manager; those of other nodes are reached
 * through the managers. The audit log records who changes a container or looks into it.
 */
public final class DockerContainers {
    private static final System.Logger LOG = System.getLogger(DockerContainers.class.getName());
    private static final int ID_SEGMENT = 2;

    private final Containers containers;
    private final Function<ExecOrder, Conversation<ExecInput, ExecOutput>> exec;
    private final ContainerApi api;
    private final Supplier<Optional<Control>> manager;
    private final ContainerPlaces places;
    private final RandomGenerator random;

    /**
     * The suppliers are called for each request.
     *
     * @param exec runs a command in a container of this node
     * @param manager this node's manager; empty while the node is not a manager
     * @param ownId this node's id in its cluster
     * @param random unguessable, and safe for any thread
     */
    public DockerContainers(
            Containers containers,
            Function<ExecOrder, Conversation<ExecInput, ExecOutput>> exec,
            ContainerApi api,
            Supplier<Optional<Control>> manager,
            Supplier<String> ownId,
            RandomGenerator random) {
        this.containers = containers;
        this.exec = exec;
        this.api = api;
        this.manager = manager;
        this.places = new ContainerPlaces(containers, manager, ownId);
        this.random = random;
    }

    public void addTo(Router router) {
        for (Route route : api.routes()) {
            router.add(
                    route,
                    route.pattern().startsWith(ContainerApi.CONTAINER)
                            ? exchange -> answer(exchange, route.rule())
                            : api);
        }
        new ExecRoutes(new Way(), random).addTo(router);
        new DockerStandalones(
                        containers, manager, (container, action) -> note(here(containers.get(container)), action, ""))
                .addTo(router);
        Unsupported.addTo(router);
    }

    private static Place here(TaskContainer container) {
        return new Place(container.id(), container.task(), Optional.empty());
    }

    /**
     * Runs a command of {@code muster exec} locally if it cannot go through a manager: in a stand-alone container, or
     * on a node that is not a manager.
     */
    public Optional<Conversation<ExecInput, ExecOutput>> execHere(ExecOrder order) {
        try {
            var found = manager.get().isPresent()
                    ? containers
                            .exact(order.getTask())
                            .filter(one -> one.standalone().isPresent())
                    : containers.find(order.getTask());
            return found.map(one -> {
                Execs.check(order);
                var place = here(containers.running(one.id()));
                note(place, "Exec", Execs.describe(order));
                return exec.apply(order.toBuilder()
                        .setTask(place.task().getId())
                        .clearRequest()
                        .build());
            });
        } catch (ContainerFailure e) {
            throw new RpcFailure(RpcCode.FAILED_PRECONDITION, String.valueOf(e.getMessage()));
        }
    }

    private void answer(Exchange exchange, Rule rule) throws IOException {
        var action = Optional.of(rule.action()).filter(_ -> rule.recorded() == Recorded.CONTAINER_ACTION);
        var place = find(exchange.pathParameter("id"));
        var segments = exchange.path().split("/", -1);
        segments[ID_SEGMENT] = place.containerId();
        var path = String.join("/", segments);
        if (place.elsewhere().isEmpty()) {
            action.ifPresent(done -> note(place, done, ""));
            api.handle(exchange.at(path));
            return;
        }
        Conversation<RelayInput, RelayOutput> node;
        try {
            var remote = place.elsewhere().get().containers();
            action.ifPresent(done -> remote.record(place.task(), done, ""));
            node = remote.ask(place.task(), ContainerRelay.request(exchange, path));
        } catch (RpcFailure e) {
            throw new HttpFailure(e.code().httpStatus(), e.text());
        }
        ContainerRelay.run(exchange, node);
    }

    private Place find(String reference) {
        try {
            return places.find(reference);
        } catch (ContainerFailure e) {
            throw new HttpFailure(
                    e.kind() == ContainerFailure.Kind.NOT_FOUND ? 404 : 400, String.valueOf(e.getMessage()));
        } catch (RpcFailure e) {
            throw new HttpFailure(e.code().httpStatus(), e.text());
        }
    }

    /**
     * Writes the audit entry without waiting for it. The caller is root on this host, and needs local actions most when
     * no other node answers.
     */
    private void note(Place place, String action, String detail) {
        var control = manager.get();
        var actor = CurrentActor.current();
        if (control.isPresent() && actor.isPresent()) {
            Thread.ofVirtual()
                    .name("container-record")
                    .start(() -> CurrentActor.as(actor.get(), () -> {
                        try {
                            control.get().containers().record(place.task(), action, detail);
                        } catch (RpcFailure e) {
                            LOG.log(System.Logger.Level.WARNING, "{0} is not recorded: {1}", action, e.text());
                        }
                        return action;
                    }));
        } else {
            actor.ifPresent(who -> AuditLog.write(ContainerCalls.entry(place.task(), action, detail).toBuilder()
                    .setActor(who)
                    .build()));
        }
    }

    /** Runs commands locally, or through the managers. */
    private final class Way implements ExecRoutes.Way {
        @Override
        public ExecRoutes.Place find(String reference) {
            var place = DockerContainers.this.find(reference);
            if (place.elsewhere().isEmpty()
                    && containers
                            .exact(place.containerId())
                            .filter(TaskContainer::runs)
                            .isEmpty()) {
                throw new HttpFailure(409, "container " + place.containerId() + " is not running");
            }
            return new ExecRoutes.Place(place.containerId(), place.task().getId());
        }

        @Override
        public Conversation<ExecInput, ExecOutput> open(ExecOrder order) {
            var place = DockerContainers.this.find(order.getTask());
            if (place.elsewhere().isPresent()) {
                return place.elsewhere().get().execs().open(order);
            }
            note(place, "Exec", Execs.describe(order));
            return exec.apply(order);
        }
    }
}
