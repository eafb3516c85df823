package dev.muster.manager.control.log;

import dev.muster.api.LogOptions;
import dev.muster.api.LogSelector;
import dev.muster.api.ServiceLogsRequest;
import dev.muster.api.ServiceLogsResponse;
import dev.muster.api.log.LogPattern;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.control.request.Lookup;
import dev.muster.manager.control.request.Transactions;
import dev.muster.rpc.Responses;
import java.io.IOException;

/** Logs of services and tasks, from all nodes. */
public final class Logs {
    private final Transactions transactions;
    private final LogSource source;

    public Logs(Transactions transactions, LogSource source) {
        this.transactions = transactions;
        this.source = source;
    }

    public void read(ServiceLogsRequest request, Responses<ServiceLogsResponse> sink) throws IOException {
        if (!request.getOptions().getStdout() && !request.getOptions().getStderr()) {
            throw ControlFailure.invalid("Bad parameters: you must choose at least one stream");
        }
        refuseWhatHasNoMeaning(request.getOptions());
        var state = transactions.read();
        var selector = request.getSelector();
        if (selector.getServiceIdsCount() + selector.getTaskIdsCount() + selector.getNodeIdsCount() == 0) {
            throw ControlFailure.invalid("specify the service, task or node whose logs you want to read");
        }
        var resolved = LogSelector.newBuilder();
        selector.getServiceIdsList()
                .forEach(id -> resolved.addServiceIds(Lookup.service(state, id).getId()));
        selector.getTaskIdsList()
                .forEach(id -> resolved.addTaskIds(Lookup.task(state, id).getId()));
        selector.getNodeIdsList()
                .forEach(id -> resolved.addNodeIds(Lookup.node(state, id).getId()));
        source.read(resolved.build(), request.getOptions(), sink);
    }

    private static void refuseWhatHasNoMeaning(LogOptions options) {
        if (!options.getPattern().isEmpty()) {
            LogPattern.problem(options.getPattern()).ifPresent(problem -> {
                throw ControlFailure.invalid("invalid pattern \"" + options.getPattern() + "\": " + problem);
            });
        } else if (options.getAround() > 0) {
            throw ControlFailure.invalid("lines around each match need a pattern to match");
        }
        if (options.getFollow() && (options.hasUntil() || options.hasBefore())) {
            throw ControlFailure.invalid("follow and until cannot be used together: choose one");
        }
    }
}
