package dev.muster.manager.control.log;

import dev.muster.api.ServiceLogsResponse;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.rpc.Responses;
import java.io.IOException;

/**
 * Passes on the lines of a search only if the sender has applied the search. A leader of an earlier version ignores the
 * unknown options and sends other lines. One thread.
 */
final class SearchedLines implements Responses<ServiceLogsResponse> {
    private final Responses<ServiceLogsResponse> sink;
    private boolean searched;

    SearchedLines(Responses<ServiceLogsResponse> sink) {
        this.sink = sink;
    }

    @Override
    public void send(ServiceLogsResponse response) throws IOException {
        searched |= response.getSearched();
        if (!searched && response.getMessagesCount() > 0) {
            throw ControlFailure.unavailable("the leader runs an earlier version of Muster, which cannot search"
                    + " logs: upgrade it first (muster node ls shows the versions)");
        }
        sink.send(response);
    }
}
