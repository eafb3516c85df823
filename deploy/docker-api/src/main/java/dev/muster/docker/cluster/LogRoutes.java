package dev.muster.docker.cluster;

import dev.muster.api.LogOptions;
import dev.muster.api.LogSelector;
import dev.muster.api.ServiceLogsRequest;
import dev.muster.api.Timestamps;
import dev.muster.api.call.ControlCalls;
import dev.muster.docker.request.DockerRequest;
import dev.muster.http.HttpFailure;
import dev.muster.manager.control.gate.Calls;
import java.io.IOException;

/** The output of services and tasks, from all nodes. */
final class LogRoutes {
    private LogRoutes() {}

    static void add(ManagerRoutes routes) {
        routes.stream("/services/{id}/logs", ControlCalls.serviceLogs().rule(), (calls, request) -> {
            var service = ServiceRoutes.service(calls, request.id());
            var selector = LogSelector.newBuilder().addServiceIds(service.getId());
            send(
                    calls,
                    request,
                    selector,
                    service.getSpec().getTask().getContainer().getTty());
        });
        routes.stream("/tasks/{id}/logs", ControlCalls.serviceLogs().rule(), (calls, request) -> {
            var found = ServiceRoutes.task(calls, request.id());
            var selector = LogSelector.newBuilder().addTaskIds(found.getTask().getId());
            send(
                    calls,
                    request,
                    selector,
                    found.getRevision().getTask().getContainer().getTty());
        });
    }

    private static void send(Calls calls, DockerRequest request, LogSelector.Builder selector, boolean tty)
            throws IOException {
        var message = ServiceLogsRequest.newBuilder()
                .setSelector(selector)
                .setOptions(options(request))
                .build();
        var out = new LogStreamWriter(request, tty);
        calls.logs(message, out::write);
        out.end();
    }

    private static LogOptions options(DockerRequest request) {
        var options = LogOptions.newBuilder()
                .setStdout(request.isOn("stdout"))
                .setStderr(request.isOn("stderr"))
                .setFollow(request.isOn("follow"))
                .setInOrder(true);
        String tail = request.query("tail");
        if (tail.matches("[0-9]{1,18}")) {
            options.setTail(Long.parseLong(tail));
        } else if (!tail.isEmpty() && !tail.equals("all")) {
            throw new HttpFailure(400, "invalid tail '" + tail + "': expected a number of lines, or all");
        }
        request.time("since").map(Timestamps::of).ifPresent(options::setSince);
        return options.build();
    }
}
