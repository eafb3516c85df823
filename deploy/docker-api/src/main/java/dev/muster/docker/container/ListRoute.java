package dev.muster.docker.container;

import dev.muster.docker.request.DockerJson;
import dev.muster.docker.request.DockerRequest;
import dev.muster.worker.container.Containers;
import dev.muster.worker.container.TaskContainer;
import java.io.IOException;

/** Lists containers. By default, only running containers are listed. */
record ListRoute(Containers containers) {

    void list(DockerRequest request) throws IOException {
        var all = containers.all();
        var filter = new ContainerFilter(request.filters(), all);
        int limit = request.number("limit").orElse(0);
        boolean ended = request.isOn("all") || limit > 0 || filter.wantsEnded();
        var summary = new SummaryJson(containers.node());
        var json = DockerJson.array();
        all.stream()
                .filter(container -> ended || container.runs() || container.state() == TaskContainer.State.RESTARTING)
                .filter(filter::matches)
                .limit(limit > 0 ? limit : Long.MAX_VALUE)
                .forEach(container -> {
                    var one = summary.of(container);
                    if (request.isOn("size")) {
                        SummaryJson.addSize(one, containers, container);
                    }
                    json.add(one);
                });
        request.respond(json);
    }
}
