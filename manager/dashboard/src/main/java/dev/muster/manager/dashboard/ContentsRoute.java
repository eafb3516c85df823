package dev.muster.manager.dashboard;

import dev.muster.api.NodeContents;
import dev.muster.api.NodeContentsRequest;
import dev.muster.api.call.ControlCalls;
import dev.muster.http.Exchange;
import dev.muster.manager.dashboard.page.JtehostNetworksGenerated;
import dev.muster.manager.dashboard.page.JtenodeContentsGenerated;
import dev.muster.manager.dashboard.view.node.ContentsView;
import dev.muster.manager.text.Words;
import dev.muster.rpc.RpcFailure;
import dev.muster.rpc.UserRole;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/** The parts of pages that only a node knows. The browser asks for them after the page. Any thread. */
record ContentsRoute(DashboardContext context) {

    void sendNetworks(Exchange exchange) throws IOException {
        var request = NodeContentsRequest.newBuilder()
                .setNode(exchange.pathParameter("node"))
                .setNetworks(true);
        try {
            var contents = context.calls(exchange).call(ControlCalls.nodeContents(), request.build());
            Pages.respond(exchange, out -> JtehostNetworksGenerated.render(out, null, contents, ""));
        } catch (RpcFailure failure) {
            Pages.respond(
                    exchange,
                    out -> JtehostNetworksGenerated.render(
                            out, null, NodeContents.getDefaultInstance(), Words.sentence(failure.text())));
        }
    }

    void send(Exchange exchange) throws IOException {
        String node = exchange.pathParameter("node");
        ContentsView view;
        try {
            var request = NodeContentsRequest.newBuilder().setNode(node).build();
            var contents = context.calls(exchange).call(ControlCalls.nodeContents(), request);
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
        Pages.respond(exchange, out -> JtenodeContentsGenerated.render(out, null, view, node, may));
    }
}
