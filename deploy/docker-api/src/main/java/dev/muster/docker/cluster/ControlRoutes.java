package dev.muster.docker.cluster;

import com.google.protobuf.Message;
import dev.muster.api.ControlCalls;
import dev.muster.api.ExecInput;
import dev.muster.api.ExecOrder;
import dev.muster.api.ExecOutput;
import dev.muster.api.GetNetworkResponse;
import dev.muster.api.ListNetworksResponse;
import dev.muster.http.Router;
import dev.muster.http.RpcRoutes;
import dev.muster.manager.control.Control;
import dev.muster.manager.gate.ResponderUpdate;
import dev.muster.manager.gate.Visible;
import dev.muster.rpc.Call;
import dev.muster.rpc.Conversation;
import dev.muster.rpc.RpcCode;
import dev.muster.rpc.RpcFailure;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/** The handlers of all {@link ControlCalls} on the local socket. */
public final class ControlRoutes {
    private final RpcRoutes routes;
    private final Supplier<Control> control;

    private ControlRoutes(RpcRoutes routes, Supplier<Control> control) {
        this.routes = routes;
        this.control = control;
    }

    /**
     * Adds a route for each call.
     *
     * @param control called for each request; throws the error for the caller while this node is not a manager
     * @param execHere runs a command that needs no manager; empty if it needs one
     */
    public static void add(
            Router router,
            Supplier<Control> control,
            NodeNetworks networksHere,
            Function<ExecOrder, Optional<Conversation<ExecInput, ExecOutput>>> execHere) {
        var routes = new RpcRoutes(router);
        var all = new ControlRoutes(routes, control);
        all.addAll();
        all.addNetworkReads(networksHere);
        routes.conversation(
                ControlCalls.exec(),
                (_, first) -> execHere.apply(first.getOrder())
                        .orElseGet(() -> control.get().execs().open(first.getOrder())));
    }

    private void addAll() {
        on(ControlCalls.getCluster(), (control, q) -> control.clusters().get(q));
        on(ControlCalls.updateCluster(), (control, q) -> control.clusters().update(q));
        on(ControlCalls.getUnlockKey(), (control, q) -> control.clusters().unlockKey(q));
        on(ControlCalls.getNode(), (control, q) -> control.nodes().get(q));
        on(ControlCalls.listNodes(), (control, q) -> control.nodes().list(q));
        on(ControlCalls.updateNode(), (control, q) -> control.nodes().update(q));
        on(ControlCalls.removeNode(), (control, q) -> control.nodes().remove(q));
        on(ControlCalls.createService(), (control, q) -> control.services().create(q));
        on(ControlCalls.getService(), (control, q) -> control.services().get(q));
        on(ControlCalls.listServices(), (control, q) -> control.services().list(q));
        on(ControlCalls.pauseUpdate(), (control, q) -> control.services().pauseUpdate(q));
        on(ControlCalls.removeService(), (control, q) -> control.services().remove(q));
        on(ControlCalls.getTask(), (control, q) -> control.tasks().get(q));
        on(ControlCalls.listTasks(), (control, q) -> control.tasks().list(q));
        on(ControlCalls.createSecret(), (control, q) -> control.secrets().create(q));
        on(ControlCalls.getSecret(), (control, q) -> control.secrets().get(q));
        on(ControlCalls.listSecrets(), (control, q) -> control.secrets().list(q));
        on(ControlCalls.updateSecret(), (control, q) -> control.secrets().update(q));
        on(ControlCalls.removeSecret(), (control, q) -> control.secrets().remove(q));
        on(ControlCalls.createConfig(), (control, q) -> control.configs().create(q));
        on(ControlCalls.getConfig(), (control, q) -> control.configs().get(q));
        on(ControlCalls.listConfigs(), (control, q) -> control.configs().list(q));
        on(ControlCalls.updateConfig(), (control, q) -> control.configs().update(q));
        on(ControlCalls.removeConfig(), (control, q) -> control.configs().remove(q));
        on(ControlCalls.createNetwork(), (control, q) -> control.networks().create(q));
        on(ControlCalls.removeNetwork(), (control, q) -> control.networks().remove(q));
        on(ControlCalls.listVolumes(), (control, q) -> control.volumes().list(q));
        on(ControlCalls.removeVolume(), (control, q) -> control.volumes().remove(q));
        on(ControlCalls.applyStack(), (control, q) -> control.stacks().apply(q));
        on(ControlCalls.removeStack(), (control, q) -> control.stacks().remove(q));
        on(ControlCalls.createClient(), (control, q) -> control.clients().create(q));
        on(ControlCalls.listClients(), (control, q) -> control.clients().list(q));
        on(ControlCalls.removeClient(), (control, q) -> control.clients().remove(q));
        on(ControlCalls.listAudit(), (control, q) -> control.audit().list(q));
        on(ControlCalls.createUser(), (control, q) -> control.users().create(q));
        on(ControlCalls.listUsers(), (control, q) -> control.users().list(q));
        on(ControlCalls.updateUser(), (control, q) -> control.users().update(q));
        on(ControlCalls.removeUser(), (control, q) -> control.users().remove(q));
        routes.unary(
                ControlCalls.updateService(),
                (caller, q) -> Visible.to(
                        caller, control.get().services().update(ResponderUpdate.allowed(caller, control.get(), q))));
        routes.unary(
                ControlCalls.serviceHistory(),
                (caller, q) -> control.get().services().history(Visible.asked(caller, q)));
        routes.serverStreaming(
                ControlCalls.serviceLogs(),
                (request, responses) -> control.get()
                        .logs()
                        .read(
                                request.toBuilder()
                                        .setOptions(
                                                request.getOptions().toBuilder().setInOrder(true))
                                        .build(),
                                responses));
    }

    /** A node that is not a manager shows the networks of its own containers. */
    private void addNetworkReads(NodeNetworks here) {
        routes.unary(
                ControlCalls.listNetworks(),
                q -> DockerRoutes.manager(control)
                        .map(manager -> manager.networks().list(q))
                        .orElseGet(() -> ListNetworksResponse.newBuilder()
                                .addAllNetworks(here.list(q.getFiltersList()))
                                .build()));
        routes.unary(
                ControlCalls.getNetwork(),
                q -> DockerRoutes.manager(control)
                        .map(manager -> manager.networks().get(q))
                        .or(() -> here.find(q.getId())
                                .map(found -> GetNetworkResponse.newBuilder()
                                        .setNetwork(found)
                                        .build()))
                        .orElseThrow(
                                () -> new RpcFailure(
                                        RpcCode.NOT_FOUND,
                                        "network " + q.getId()
                                                + " not found: this node is not a manager, and knows only the networks of its containers")));
    }

    private <Q extends Message, R extends Message> void on(Call<Q, R> call, BiFunction<Control, Q, R> method) {
        routes.unary(call, (caller, request) -> Visible.to(caller, method.apply(control.get(), request)));
    }
}
