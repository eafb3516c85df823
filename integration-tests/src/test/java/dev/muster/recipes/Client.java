package dev.muster.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.cluster.Eventually;
import dev.muster.cluster.TestCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** Runs {@code recipe_client.py} for a recipe whose stack has the recipe's name, and reads what it has noted. */
record Client(TestCluster cluster, String recipe) {
    /** This host has the clients and nothing else, and stays on. */
    static final int HOST = 4;

    private static final Duration BOUND = Duration.ofMinutes(4);

    /** How long the client's notes were at some time. */
    record Mark(int writes, int counts) {}

    private record Write(String number, long millis) {}

    /** It is never restarted, because it would use its numbers again. */
    void start(String options) {
        var script = TestCluster.repository().resolve("integration-tests/src/test/python/recipe_client.py");
        cluster.type(1, """
                mkdir -p %1$s && docker service create --detach --name %2$s-client --user root --init %3$s \
                --constraint node.hostname==node-%4$d --restart-condition none --mount type=bind,source=%1$s,target=/out \
                --mount type=bind,source=%5$s,target=/client.py notes:1 python3 /client.py write %2$s
                """.formatted(notes(), recipe, options, HOST, script)).ok();
    }

    Mark mark() {
        return new Mark(lines("writes").size(), lines("members").size());
    }

    void awaitWrites() {
        int before = lines("writes").size();
        Eventually.within(
                BOUND,
                () -> assertThat(lines("writes").size())
                        .as("acknowledged writes to " + recipe)
                        .isGreaterThan(before + 10));
    }

    void awaitMembers(int count) {
        Eventually.within(
                BOUND,
                () -> assertThat(lines("members"))
                        .as("members of " + recipe + " that accept connections")
                        .endsWith("" + count));
    }

    /** The lowest number of members that accepted connections. */
    int fewestMembersSince(Mark mark) {
        return lines("members").stream()
                .skip(mark.counts() - 1)
                .mapToInt(Integer::parseInt)
                .min()
                .orElseThrow();
    }

    /** The longest time between two acknowledgements. */
    Duration longestPauseSince(Mark mark) {
        var writes = writes();
        return Duration.ofMillis(IntStream.range(mark.writes(), writes.size())
                .mapToLong(i -> writes.get(i).millis() - writes.get(i - 1).millis())
                .max()
                .orElseThrow());
    }

    /** The numbers that were acknowledged between two marks, and are not stored now. */
    List<String> lost(Mark from, Mark to) {
        var read = "docker exec $(docker ps -qf name=%1$s-client) python3 /client.py read %1$s".formatted(recipe);
        var stored = Set.copyOf(cluster.type(HOST, read).lines());
        return writes().subList(from.writes(), to.writes()).stream()
                .map(Write::number)
                .filter(number -> !stored.contains(number))
                .toList();
    }

    private List<Write> writes() {
        return lines("writes").stream()
                .map(line -> line.split(" "))
                .map(words -> new Write(words[0], Long.parseLong(words[1])))
                .toList();
    }

    private Path notes() {
        return cluster.dir().resolve("clients");
    }

    /** Without a last line that is still being written. */
    private List<String> lines(String kind) {
        var file = notes().resolve(recipe + "." + kind);
        try {
            var text = Files.exists(file) ? Files.readString(file) : "";
            return text.substring(0, text.lastIndexOf('\n') + 1).lines().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
