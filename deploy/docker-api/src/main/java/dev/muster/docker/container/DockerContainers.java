package dev.muster.docker.container;

import dev.muster.api.ExecInput;
import dev.muster.api.ExecOrder;
import dev.muster.api.ExecOutput;
import dev.muster.api.Task;
import dev.muster.api.container.ContainerIds;
import dev.muster.docker.request.DockerRequest;
import dev.muster.docker.request.DockerRouter;
import dev.muster.http.Exchange;
import dev.muster.http.HttpFailure;
import dev.muster.http.Route;
import dev.muster.http.Router;
import dev.muster.manager.control.Control;
import dev.muster.manager.control.container.ContainerCalls;
import dev.muster.manager.control.container.Execs;
import dev.muster.manager.state.write.AuditLog;
import dev.muster.manager.state.write.CurrentActor;
import dev.muster.rpc.Conversation;
import dev.muster.rpc.Recorded;
import dev.muster.rpc.RpcCode;
import dev.muster.rpc.RpcFailure;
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
 * through the managers. The audit log records who changes a container or looks into it. The suppliers are
 * called for each request.
 *
 * @param exec runs a command in a container of this node
 * @param manager this node's manager; empty while the node is not a manager
 * @param ownId this node's id in its cluster
 * @param random unguessable, and safe for any thread
 */
public record DockerContainers(
        Containers containers,
        Function<ExecOrder, Conversation<ExecInput, ExecOutput>> exec,
        ContainerApi api,
        Supplier<Optional<Control>> manager,
        Supplier<String> ownId,
        RandomGenerator random) {
    private static final System.Logger LOG = System.getLogger(DockerContainers.class.getName());
    private static final int ID_SEGMENT = 2;
    private static final String INSPECT = ContainerApi.CONTAINER + "/json";

    /** The header Host of every version of the {@code muster} command. */
    private static final String OWN_COMMAND = "muster";

    public void addTo(Router router) {
        var routes = new DockerRouter(router);
        for (Route route : api.routes()) {
            if (route.pattern().startsWith(ContainerApi.CONTAINER)) {
                routes.add(route.method(), route.pattern(), route.rule(), request -> forward(request, route));
            } else {
                router.add(route, api);
            }
        }
        new ExecRoutes(this::locate, random).addTo(router);
        new DockerStandalones(
                        containers,
                        manager,
                        this::locate,
                        (id, action) -> audit(containers.get(id).task(), action, ""))
                .addTo(router);
        Unsupported.addTo(router);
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
                var local = new Local(containers.running(one.id()).task());
                return local.exec(
                        order.toBuilder().setTask(local.task().getId()).build());
            });
        } catch (ContainerFailure e) {
            throw new RpcFailure(RpcCode.FAILED_PRECONDITION, String.valueOf(e.getMessage()));
        }
    }

    private void forward(DockerRequest request, Route route) throws IOException {
        var location = locate(request.id());
        if (route.pattern().equals(INSPECT) && meansOtherObject(request, location)) {
            throw new HttpFailure(
                    404, String.valueOf(Containers.none(request.id()).getMessage()));
        }
        var segments = request.exchange().path().split("/", -1);
        segments[ID_SEGMENT] = location.containerId();
        var rule = route.rule();
        Optional<String> action =
                rule.recorded() == Recorded.CONTAINER_ACTION ? Optional.of(rule.action()) : Optional.empty();
        location.serve(request.exchange(), String.join("/", segments), action);
    }

    /**
     * Whether the client has named the container's service or task. {@code docker inspect} shows these only if there is
     * no such container. A name with a dot, such as SERVICE.SLOT, means nothing else.
     */
    private static boolean meansOtherObject(DockerRequest request, ContainerLocation location) {
        return !location.task().getServiceId().isEmpty()
                && !request.id().contains(".")
                && !location.containerId().startsWith(request.id())
                && !request.exchange().header("Host").equals(Optional.of(OWN_COMMAND));
    }

    /** A full name or id is looked up on this node first, which works even if no other node answers. */
    private ContainerLocation locate(String reference) {
        try {
            var own = containers.exactTask(reference);
            if (own.isPresent()) {
                return new Local(own.get().task());
            }
            return manager.get()
                    .flatMap(control -> inCluster(control, reference))
                    .orElseGet(() -> new Local(containers.get(reference).task()));
        } catch (ContainerFailure e) {
            throw new HttpFailure(ContainerApi.status(e), String.valueOf(e.getMessage()));
        }
    }

    private Optional<ContainerLocation> inCluster(Control control, String reference) {
        try {
            var task = control.containers().find(reference);
            return Optional.of(task.getNodeId().equals(ownId.get()) ? new Local(task) : new Remote(control, task));
        } catch (RpcFailure e) {
            if (e.code() == RpcCode.NOT_FOUND || e.code() == RpcCode.UNAVAILABLE) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /**
     * Writes the audit entry without waiting for it. The caller is root on this host, and needs local actions most when
     * no other node answers.
     */
    private void audit(Task task, String action, String detail) {
        var control = manager.get();
        var actor = CurrentActor.current();
        if (control.isPresent() && actor.isPresent()) {
            Thread.ofVirtual()
                    .name("container-record")
                    .start(() -> CurrentActor.as(actor.get(), () -> {
                        try {
                            control.get().containers().record(task, action, detail);
                        } catch (RpcFailure e) {
                            LOG.log(System.Logger.Level.WARNING, "{0} is not recorded: {1}", action, e.text());
                        }
                        return action;
                    }));
        } else {
            actor.ifPresent(who -> AuditLog.write(ContainerCalls.entry(task, action, detail).toBuilder()
                    .setActor(who)
                    .build()));
        }
    }

    private final class Local implements ContainerLocation {
        private final Task task;

        Local(Task task) {
            this.task = task;
        }

        @Override
        public String containerId() {
            return ContainerIds.of(task.getId());
        }

        @Override
        public Task task() {
            return task;
        }

        @Override
        public void requireRunning() {
            if (containers.exact(containerId()).filter(TaskContainer::runs).isEmpty()) {
                throw new HttpFailure(409, "container " + containerId() + " is not running");
            }
        }

        @Override
        public void serve(Exchange exchange, String path, Optional<String> action) throws IOException {
            action.ifPresent(name -> audit(task, name, ""));
            api.handle(exchange.at(path));
        }

        @Override
        public Conversation<ExecInput, ExecOutput> exec(ExecOrder order) {
            audit(task, "Exec", Execs.describe(order));
            return exec.apply(order);
        }
    }

    private record Remote(Control control, Task task) implements ContainerLocation {
        @Override
        public String containerId() {
            return task.getStatus().getContainer().getContainerId();
        }

        @Override
        public void requireRunning() {
            // The manager checks it when a command starts.
        }

        @Override
        public void serve(Exchange exchange, String path, Optional<String> action) throws IOException {
            action.ifPresent(name -> control.containers().record(task, name, ""));
            ContainerRelay.run(exchange, control.containers().ask(task, ContainerRelay.request(exchange, path)));
        }

        @Override
        public Conversation<ExecInput, ExecOutput> exec(ExecOrder order) {
            return control.execs().open(order);
        }
    }
}
