package dev.muster.failover;

import java.time.Instant;

/**
 * A line that the stack has recorded. Only the database's writes have a client and an id.
 *
 * @param at when it was acknowledged
 * @param task the one that took it
 * @param client such as {@code node-2/port}
 */
record Write(Instant at, String task, String client, String id) {
    static Write parse(String line) {
        var words = (line + "  ").split(" ", -1);
        return new Write(
                Instant.ofEpochMilli((long) (Double.parseDouble(words[0]) * 1000)), words[1], words[2], words[3]);
    }

    boolean cameThrough(int host) {
        return client.startsWith("node-" + host + "/");
    }
}
