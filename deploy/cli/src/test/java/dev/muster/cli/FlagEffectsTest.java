package dev.muster.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.cli.FakeDaemon.Request;
import dev.muster.cli.command.Command;
import dev.muster.cli.console.Console.Terminal;
import dev.muster.cli.flag.Flag;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Every flag has an effect: it changes the request to the daemon or the output, or reports that it is not supported
 * yet. {@code flag-uses.txt} has the command lines with which the flags are tried.
 */
class FlagEffectsTest {

    private static final Pattern BRACKET = Pattern.compile("\\[([^\\]]*)\\]");
    private static final String NOT_YET = "not supported yet";

    /** The flags of these commands change the user's files: ContextCommandsTest checks them. */
    private static final Set<String> WITHOUT_DAEMON = Set.of("context create", "context rm", "context update");

    /** The flags of these commands take effect on other hosts: HostsIT and UpgradeFromReleaseIT try them. */
    private static final Set<String> OVER_SSH = Set.of("node add", "node upgrade");

    /** Commands wait between two polls, and {@code stats} waits for a second: several clients wait at the same time. */
    private static final int CLIENTS = 8;

    private final List<String> problems = new CopyOnWriteArrayList<>();
    private final Set<String> tried = ConcurrentHashMap.newKeySet();

    @TempDir
    private Path directory;

    /** The output of this command differs in each run; ClientCommandsTest tries its flags. */
    private static final String MAKES_KEYS = "client create";

    /** These commands need a builder: BuildCommandTest tries their flags. */
    private static final Set<String> BUILDS = Set.of("image build", "builder build", "buildx build");

    /** These flags write a file, or need signals, a terminal, or their own input or state: other tests try them. */
    private static final Set<String> TRIED_BY_OTHER_TESTS = Set.of(
            "backup target --password-stdin",
            "stack deploy --build",
            "stack deploy --builder",
            "stack deploy --push",
            "stack deploy --timeout",
            "stack diff --accept",
            "container create --cidfile",
            "container run --cidfile",
            "image share --from",
            "image share --input",
            "image share --quiet",
            "registry trust --key",
            "service logs --run",
            "service promote --yes",
            "container stats --no-stream",
            "container attach --sig-proxy",
            "container run --sig-proxy",
            "container start --sig-proxy",
            "container exec --detach-keys",
            "backup target --yes",
            "node rm --yes",
            "stack rm --yes",
            "swarm confirm --yes",
            "swarm init --yes",
            "swarm leave --yes",
            "swarm restore --yes",
            "volume adopt --yes",
            "volume forget --yes",
            "volume promote --yes",
            "volume restore --yes",
            "volume rm --yes");

    /** What can be seen of a run from outside. */
    private record Seen(Run run, List<Request> requests) {
        /** Exit code 1 without an error message is a regular result, as with diff. */
        boolean works() {
            return run.status() == 0
                    || run.err().contains(NOT_YET)
                    || (run.status() == 1 && run.err().isEmpty());
        }
    }

    /** A daemon and a user's files, for one thread. */
    private static final class Client implements AutoCloseable {
        private final FakeDaemon daemon = FakeDaemon.start();
        private final Path directory;

        Client(Path parent) throws IOException {
            directory = Files.createTempDirectory(parent, "client");
            SampleCluster.answer(daemon);
            MigrateCommandsTest.answer(daemon);
            Files.writeString(directory.resolve("root.pem"), SampleCluster.ROOT);
            Files.writeString(directory.resolve("other.pem"), "-----BEGIN other-----\n");
            Files.writeString(directory.resolve("vars"), "B=1\n");
            Files.writeString(directory.resolve("stack.yml"), "services: {web: {image: \"nginx:${TAG:-1}\"}}\n");
            Files.writeString(directory.resolve("tag.env"), "TAG=2\n");
            Files.writeString(
                    directory.resolve("compose.yml"),
                    "services: {web: {image: nginx}, debug: {image: nginx, profiles: [debug]}}\n");
            Files.writeString(
                    directory.resolve("nested.yml"),
                    "services: {web: {image: nginx, environment: {A: '${B:-${C:-d}}'}}}\n");
            Files.writeString(directory.resolve("other.yml"), "services: {api: {image: nginx}}\n");
            Files.writeString(
                    directory.resolve("config.json"),
                    "{\"auths\":{\"https://index.docker.io/v1/\":{\"auth\":\"YTpi\"}}}");
        }

        Seen run(String line) {
            int before = daemon.requests().size();
            List<String> words = List.of(line.strip().split(" +")).stream()
                    .map(word -> word.replace('_', ' ').replace("@", directory.toString()))
                    .toList();
            Map<String, String> environment =
                    Map.of("MUSTER_HOST", daemon.host(), "DOCKER_CONFIG", directory.toString());
            Run run = Run.of(words, "a password\n", environment, directory, Terminal.NONE);
            List<Request> all = daemon.requests();
            return new Seen(run, all.subList(before, all.size()));
        }

        @Override
        public void close() {
            daemon.close();
        }
    }

    private static List<String> lines() throws IOException {
        try (InputStream uses = FlagEffectsTest.class.getResourceAsStream("/flag-uses.txt")) {
            return new String(uses.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .toList();
        }
    }

    @Test
    void everyFlagMakesADifferenceOrSaysThatItIsNotSupportedYet() throws Exception {
        List<String> lines = lines();
        try (var threads = Executors.newFixedThreadPool(CLIENTS)) {
            var shares = IntStream.range(0, CLIENTS)
                    .mapToObj(first -> threads.submit(() -> tryShare(lines, first)))
                    .toList();
            for (var share : shares) {
                share.get();
            }
        }
        try (var client = new Client(directory)) {
            Muster.commands()
                    .groups()
                    .forEach((group, branch) -> branch.group()
                            .get()
                            .commands()
                            .forEach(command -> untried(client, group + " " + command.name(), command)));
        }
        assertThat(problems).isEmpty();
    }

    @Test
    void aFlagWithoutEffectWouldBeSeen() throws IOException {
        try (var client = new Client(directory)) {
            tryEach(client, "service ls [--quiet=false] [--no-such-flag] [--format {{.Name}}|--format={{.Name}}]");
        }
        assertThat(problems)
                .satisfiesExactly(
                        problem -> assertThat(problem).endsWith("--quiet=false: makes no difference"),
                        problem -> assertThat(problem).contains("unknown flag: --no-such-flag"),
                        problem -> assertThat(problem).endsWith("--format {{.Name}}: makes no difference"));
    }

    private Void tryShare(List<String> lines, int first) throws IOException {
        try (var client = new Client(directory)) {
            for (int i = first; i < lines.size(); i += CLIENTS) {
                tryEach(client, lines.get(i));
            }
        }
        return null;
    }

    private void tryEach(Client client, String line) {
        String bare = BRACKET.matcher(line).replaceAll("");
        Seen without = client.run(bare);
        if (!client.run(bare).equals(without)) {
            problems.add(bare + ": is different each time, so nothing can be seen by it");
        }
        Matcher bracket = BRACKET.matcher(line);
        while (bracket.find()) {
            String[] uses = bracket.group(1).split("\\|", -1);
            Seen with = client.run(place(line, bracket, uses[0]));
            Seen other = uses.length == 1 ? without : client.run(place(line, bracket, uses[1]));
            String flag = uses[0].replaceAll("^--([a-z0-9-]+).*", "$1");
            tried.add(line.substring(0, line.indexOf(' ', line.indexOf(' ') + 1)) + " --" + flag);
            if (!with.works()) {
                problems.add(bare + " " + uses[0] + ": " + with.run().err().strip());
            } else if (with.equals(other)) {
                problems.add(bare + " " + uses[0] + ": makes no difference");
            }
        }
    }

    /** The line with one of its brackets filled in, and without the others. */
    private static String place(String line, Matcher bracket, String use) {
        String before = BRACKET.matcher(line.substring(0, bracket.start())).replaceAll("");
        return before + use + BRACKET.matcher(line.substring(bracket.end())).replaceAll("");
    }

    /** A flag that the file does not name must refuse to be used. */
    private void untried(Client client, String path, Command command) {
        if (WITHOUT_DAEMON.contains(path)
                || OVER_SSH.contains(path)
                || path.equals(MAKES_KEYS)
                || BUILDS.contains(path)) {
            return;
        }
        for (Flag flag : command.flags().get().all()) {
            String use = path + " --" + flag.name();
            if (!TRIED_BY_OTHER_TESTS.contains(use)
                    && !tried.contains(use)
                    && !client.run(use + (flag.isBoolean() ? "" : "=1"))
                            .run()
                            .err()
                            .contains(NOT_YET)) {
                problems.add(use + ": is not in flag-uses.txt");
            }
        }
    }
}
