package dev.muster.manager.control.log;

import dev.muster.api.LogOptions;
import dev.muster.api.LogSelector;
import dev.muster.api.ServiceLogsResponse;
import dev.muster.rpc.Responses;
import java.io.IOException;

/** Where the logs of tasks come from. A boundary: the composition root gives the log broker, tests a list. */
@FunctionalInterface
public interface LogSource {
    /**
     * Reads until every node has sent all its lines, or forever if the options say follow. The selector names objects
     * by id. Ends with a warning that names the nodes whose logs are missing. While no lines arrive, an empty response
     * is sent periodically: that is the only way to notice that the reader has disconnected. Ends early if the thread
     * is interrupted.
     */
    void read(LogSelector selector, LogOptions options, Responses<ServiceLogsResponse> sink) throws IOException;
}
