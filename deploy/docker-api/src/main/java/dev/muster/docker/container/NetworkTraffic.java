package dev.muster.docker.container;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.muster.docker.request.DockerJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The traffic counters of a container's network interfaces, from the kernel's table. */
final class NetworkTraffic {
    /** Names of the columns in proc(5), for received and then for sent. */
    private static final int COLUMNS = 16;

    private static final int SENT = 8;

    private NetworkTraffic() {}

    /** Returns no counters if the process has ended meanwhile. */
    static ObjectNode of(int pid) {
        try {
            return json(Files.readAllLines(Path.of("/proc/" + pid + "/net/dev")));
        } catch (IOException e) {
            return DockerJson.object();
        }
    }

    static ObjectNode json(List<String> table) {
        var json = DockerJson.object();
        for (var line : table) {
            int colon = line.indexOf(':');
            var name = colon < 0 ? "" : line.substring(0, colon).strip();
            var numbers = line.substring(colon + 1).strip().split("\\s+", -1);
            if (!name.isEmpty() && !name.equals("lo") && numbers.length >= COLUMNS) {
                json.putObject(name)
                        .put("rx_bytes", Long.parseLong(numbers[0]))
                        .put("rx_packets", Long.parseLong(numbers[1]))
                        .put("rx_errors", Long.parseLong(numbers[2]))
                        .put("rx_dropped", Long.parseLong(numbers[3]))
                        .put("tx_bytes", Long.parseLong(numbers[SENT]))
                        .put("tx_packets", Long.parseLong(numbers[SENT + 1]))
                        .put("tx_errors", Long.parseLong(numbers[SENT + 2]))
                        .put("tx_dropped", Long.parseLong(numbers[SENT + 3]));
            }
        }
        return json;
    }
}
