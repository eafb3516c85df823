package dev.muster.manager.gate;

import com.google.protobuf.Message;
import dev.muster.api.ControlCalls;
import dev.muster.api.ExecInput;
import dev.muster.api.ExecOrder;
import dev.muster.api.ExecOutput;
import dev.muster.api.Filter;
import dev.muster.api.GetNetworkRequest;
import dev.muster.api.GetNetworkResponse;
import dev.muster.api.ListNetworksRequest;
import dev.muster.api.ListNetworksResponse;
import dev.muster.api.Network;
import dev.muster.http.Router;
import dev.muster.http.RpcRoutes;
import dev.muster.manager.control.Control;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.rpc.Call;
import dev.muster.rpc.Conversation;
import dev.muster.rpc.RpcCode;
import dev.muster.rpc.RpcFailure;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The routes by which the {@code muster} command makes the {@link ControlCalls}.
 *
 * @param control called for each request; throws the error for the caller while this node is not a manager
 * @param execHere runs a command that needs no manager; empty if it needs one
 */
public record ControlRoutes(
        Supplier<Control> control,
        LocalNetworks networksHere,
        Function<ExecOrder, Optional<Conversation<ExecInput, ExecOutput>>> execHere) {
    /** The networks of this node's containers, which it shows while it is not a manager. */
    public interface LocalNetworks {
        List<Network> list(List<Filter> filters);

        Optional<Network> find(String reference);
    }

    public void addTo(Router router) {
        var routes = new RpcRoutes(router);
        Calls.unary().forEach(call -> add(routes, call));
        routes.serverStreaming(ControlCalls.serviceLogs(), (caller, request, responses) -> {
            var inOrder = request.toBuilder();
            inOrder.getOptionsBuilder().setInOrder(true);
            new Calls(control.get(), caller).logs(inOrder.build(), responses);
        });
        routes.conversation(
                ControlCalls.exec(),
                (caller, first) -> execHere.apply(first.getOrder())
                        .orElseGet(() -> new Calls(control.get(), caller).exec(first.getOrder())));
    }

    @SuppressWarnings("unchecked") // withoutManager answers with the response of the request's call.
    private <Q extends Message, R extends Message> void add(RpcRoutes routes, Call<Q, R> call) {
        routes.unary(call, (caller, request) -> {
            Control manager;
            try {
                manager = control.get();
            } catch (ControlFailure notAManager) {
                return (R) Visible.to(caller, withoutManager(request, notAManager));
            }
            return new Calls(manager, caller).call(call, request);
        });
    }

    private Message withoutManager(Message request, ControlFailure notAManager) {
        return switch (request) {
            case ListNetworksRequest list ->
                ListNetworksResponse.newBuilder()
                        .addAllNetworks(networksHere.list(list.getFiltersList()))
                        .build();
            case GetNetworkRequest get ->
                GetNetworkResponse.newBuilder()
                        .setNetwork(
                                networksHere
                                        .find(get.getId())
                                        .orElseThrow(
                                                () -> new RpcFailure(
                                                        RpcCode.NOT_FOUND,
                                                        "network " + get.getId()
                                                                + " not found: this node is not a manager, and knows only the networks of its containers")))
                        .build();
            default -> throw notAManager;
        };
    }
}
