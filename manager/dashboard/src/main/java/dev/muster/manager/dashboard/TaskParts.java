package dev.muster.manager.dashboard;

import dev.muster.api.LogOptions;
import dev.muster.api.LogSelector;
import dev.muster.api.ServiceLogsRequest;
import dev.muster.api.ServiceLogsResponse;
import dev.muster.api.TaskFileRequest;
import dev.muster.api.call.ControlCalls;
import dev.muster.api.log.LogText;
import dev.muster.api.text.ShownText;
import dev.muster.http.Exchange;
import dev.muster.http.HttpFailure;
import dev.muster.http.Router;
import dev.muster.manager.control.gate.Calls;
import dev.muster.manager.dashboard.page.JtelastLineGenerated;
import dev.muster.manager.dashboard.page.JtetaskFileGenerated;
import dev.muster.manager.dashboard.page.JtetaskHealthGenerated;
import dev.muster.rpc.ObjectType;
import dev.muster.rpc.Recorded;
import dev.muster.rpc.RpcFailure;
import dev.muster.rpc.Rule;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;

/** The parts of a task's pages that come from its node. The pages load them afterwards. Any thread. */
record TaskParts(DashboardContext context) {

    /** Output often ends with empty lines. */
    private static final int LAST_LINES = 5;

    private static final int MAX_LINE_LENGTH = 300;

    private interface Part {
        void send(Calls calls, Exchange exchange) throws IOException;
    }

    void addTo(Router router) {
        Rule files = ControlCalls.exec().rule().recording(Recorded.CONTAINER_ACTION);
        add(router, "health", Rule.view(ObjectType.TASK), this::health);
        add(router, "last-line", ControlCalls.serviceLogs().rule(), TaskParts::lastLine);
        add(router, "file", files.named("ShowFile"), this::file);
        add(router, "download", files.named("DownloadFile"), TaskParts::download);
    }

    private void add(Router router, String name, Rule rule, Part part) {
        router.add("GET", "/task/{task}/" + name, rule, exchange -> {
            try {
                part.send(context.calls(exchange), exchange);
            } catch (RpcFailure failure) {
                throw new HttpFailure(failure.code().httpStatus(), failure.text());
            }
        });
    }

    private void health(Calls calls, Exchange exchange) throws IOException {
        calls.taskHealth(
                exchange.pathParameter("task"),
                health -> Pages.respond(
                        exchange,
                        out -> JtetaskHealthGenerated.render(
                                out, null, health, context.clock().instant())));
    }

    private static void lastLine(Calls calls, Exchange exchange) throws IOException {
        var request = ServiceLogsRequest.newBuilder()
                .setSelector(LogSelector.newBuilder().addTaskIds(exchange.pathParameter("task")))
                .setOptions(
                        LogOptions.newBuilder().setStdout(true).setStderr(true).setTail(LAST_LINES));
        var all = ServiceLogsResponse.newBuilder();
        calls.logs(request.build(), all::mergeFrom);
        String line = all.getMessagesList().reversed().stream()
                .map(message -> ShownText.line(
                        LogText.plain(message.getLine().toStringUtf8()).strip()))
                .filter(text -> !text.isEmpty())
                .map(text -> text.length() > MAX_LINE_LENGTH ? text.substring(0, MAX_LINE_LENGTH) + "…" : text)
                .findFirst()
                .orElse("");
        Pages.respond(exchange, out -> JtelastLineGenerated.render(out, null, line, all.getWarning()));
    }

    private void file(Calls calls, Exchange exchange) throws IOException {
        int page = exchange.query("page")
                .filter(text -> text.matches("[0-9]{1,6}"))
                .map(Integer::parseInt)
                .orElse(1);
        var request = request(exchange).setPage(page).build();
        calls.taskFile(
                request,
                file -> Pages.respond(
                        exchange,
                        out -> JtetaskFileGenerated.render(
                                out, null, request, file, context.clock().instant())));
    }

    /** A failure leaves the response without its end, so that no browser saves a part as the whole file. */
    private static void download(Calls calls, Exchange exchange) throws IOException {
        var body = new ArrayList<OutputStream>(1);
        calls.taskFile(request(exchange).setDownload(true).build(), part -> {
            if (body.isEmpty()) {
                body.add(exchange.responseHeader("Content-Disposition", "attachment").stream(
                        200, "application/octet-stream"));
            }
            part.getContent().writeTo(body.getFirst());
        });
        body.getFirst().close();
    }

    private static TaskFileRequest.Builder request(Exchange exchange) {
        return TaskFileRequest.newBuilder()
                .setTaskId(exchange.pathParameter("task"))
                .setPath(exchange.query("path").orElse("/"));
    }
}
