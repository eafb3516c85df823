package dev.muster.manager.control.gate;

import com.google.protobuf.Message;
import dev.muster.api.ExecInput;
import dev.muster.api.ExecOrder;
import dev.muster.api.ExecOutput;
import dev.muster.api.call.ControlCalls;
import dev.muster.http.Router;
import dev.muster.http.RpcRoutes;
import dev.muster.manager.control.Control;
import dev.muster.rpc.Call;
import dev.muster.rpc.Conversation;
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
    /** The calls about networks, of which a node has its own beside those of the cluster. */
    public interface LocalNetworks {
        /**
         * Empty for any other call.
         *
         * @param manager throws the error for the caller while this node is not a manager
         */
        Optional<Message> answer(Message request, Supplier<Calls> manager);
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

    @SuppressWarnings("unchecked") // The answer is the response of the request's call.
    private <Q extends Message, R extends Message> void add(RpcRoutes routes, Call<Q, R> call) {
        routes.unary(call, (caller, request) -> {
            Supplier<Calls> manager = () -> new Calls(control.get(), caller);
            return networksHere
                    .answer(request, manager)
                    .map(answer -> (R) Visible.to(caller, answer))
                    .orElseGet(() -> manager.get().call(call, request));
        });
    }
}
