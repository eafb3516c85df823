package dev.muster.docker.container;

import dev.muster.worker.container.Containers;
import dev.muster.worker.container.TaskContainer;
import java.io.IOException;

/** Lists containers. By default, only running containers are listed. */
final class ListRoute {
    private final Containers containers;

    ListRoute(Containers containers) {
        this.containers = containers;
    }

    void list(ContainerHttpRequest asked) throws IOException {
        var all = containers.all();
        var filter = new ContainerFilter(asked.filters(), containers, all);
        int limit = asked.number("limit").orElse(0);
        boolean ended = asked.is("all") || limit > 0 || filter.wantsEnded();
        var summary = new SummaryJson(containers.node());
        var json = ContainerHttpRequest.JSON.createArrayNode();
        all.stream()
                .filter(container -> ended || container.runs() || container.state() == TaskContainer.State.RESTARTING)
                .filter(filter::matches)
                .limit(limit > 0 ? limit : Long.MAX_VALUE)
                .forEach(container -> {
                    var one = summary.of(container);
                    if (asked.is("size")) {
                        SummaryJson.addSize(one, containers, container);
                    }
                    json.add(one);
                });
        asked.answer(json);
    }
}
