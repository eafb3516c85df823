package dev.muster.worker.route;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The latencies of a random sample of requests. HAProxy has no histograms, so it logs these requests to a ring in its
 * memory. The sample thins as the load grows: quiet services are measured fully, and a busy proxy logs little. One thread.
 */
final class LatencySample {
    static final String COMMAND = "show events latencies";

    /** About 4,000 lines. Of more than that between two counts, the latest are the sample. */
    static final String RING = """
        ring latencies
          format raw
          size 262144
        """;

    /** Above 4,000 requests a second, at most one in ten is logged. */
    static final String FRONTEND_RULES = """
        log ring@latencies local0
        option dontlognull
        log-format "%rt %b %s %Tc %Tr %Ta"
        http-request set-log-level silent if { fe_req_rate gt 4000 } { rand(10) gt 0 }
        """;

    /** At most about 100 requests a second of each backend are logged. */
    static final String BACKEND_RULES = """
        http-request set-var(txn.rate) be_sess_rate
        http-request set-log-level silent if { rand,mod(txn.rate) ge 100 }
        """.indent(2);

    /** Only requests that were sent to a task. A time is -1 if its end was not reached. */
    private static final Pattern LINE =
            Pattern.compile("-?[0-9]+ (\\w+) ([0-9a-f.:]+) (-?[0-9]{1,10}) (-?[0-9]{1,10}) ([0-9]{1,10})");

    /** @param millis until the answer's head, or until the request was given up */
    record Request(String address, long millis) {}

    /** Reading does not empty the ring. A request's number makes its line unique. */
    private String lastLine = "";

    /** The requests that are new in this answer to {@link #COMMAND}, by backend. */
    Map<String, List<Request>> read(String ring) {
        var lines = ring.lines().toList();
        var requests = new HashMap<String, List<Request>>();
        for (String text : lines.subList(lines.lastIndexOf(lastLine) + 1, lines.size())) {
            var line = LINE.matcher(text);
            if (line.matches()) {
                long response = Long.parseLong(line.group(4));
                long millis = response < 0
                        ? Long.parseLong(line.group(5))
                        : response + Math.max(0, Long.parseLong(line.group(3)));
                requests.computeIfAbsent(line.group(1), _ -> new ArrayList<>()).add(new Request(line.group(2), millis));
            }
            lastLine = text;
        }
        return requests;
    }
}
