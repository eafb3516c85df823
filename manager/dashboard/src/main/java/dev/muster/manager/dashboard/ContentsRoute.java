package dev.muster.manager.dashboard;

import dev.muster.api.ControlCalls;
import dev.muster.api.NodeContentsRequest;
import dev.muster.http.Exchange;
import dev.muster.manager.control.gate.Calls;
import dev.muster.manager.dashboard.page.JtenodeContentsGenerated;
import dev.muster.manager.dashboard.view.node.ContentsView;
import dev.muster.rpc.RpcFailure;
import dev.muster.rpc.UserRole;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/** The part of a node's page that only the node knows. The browser asks for it after the page. Any thread. */
record ContentsRoute(DashboardContext context) {

    void send(Exchange exchange) throws IOException {
        String node = exchange.pathParameter("node");
        ContentsView view;
        try {
            var contents = new Calls(context.control().get(), exchange.caller())
                    .call(
                            ControlCalls.nodeContents(),
                            NodeContentsRequest.newBuilder().setNode(node).build());
            view = ContentsView.of(
                    contents, exchange.query("q").orElse(""), context.clock().instant());
        } catch (RpcFailure failure) {
            // A node that does not answer is an ordinary state of this part.
            exchange.respond(
                    200,
                    "text/plain; charset=utf-8",
                    ContentsView.failure(failure.text()).getBytes(StandardCharsets.UTF_8));
            return;
        }
        boolean may = exchange.caller().role().includes(UserRole.OPERATOR);
        Pages.respond(exchange, Pages.write(out -> JtenodeContentsGenerated.render(out, null, view, node, may)));
    }
}
