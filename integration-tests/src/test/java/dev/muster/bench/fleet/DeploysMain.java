package dev.muster.bench.fleet;

import dev.muster.cli.Muster;
import dev.muster.cli.console.Console;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;

/**
 * For {@code bench.sh soak}: {@code DeploysMain FIRST COUNT SOCKET…} deploys versions of a few stacks through these managers,
 * and waits for each. Every deploy replaces a container and a config. Every tenth follows the removal of its stack.
 * The command runs in this process, because its starts would take longer than the deploys.
 */
public final class DeploysMain {
    private static final int STACKS = 20;
    private static final String FILE = """
        services:
          web:
            image: busybox:1.36
            command: httpd -f
            stop_signal: KILL
            environment: {VERSION: "NUMBER"}
            ports: ["80"]
            configs: [page]
            deploy: {update_config: {monitor: 1ms}}
        configs:
          page: {content: version NUMBER}
        """;

    private DeploysMain() {}

    public static void main(String[] args) {
        int first = Integer.parseInt(args[0]) / STACKS;
        int rounds = Integer.parseInt(args[1]) / STACKS;
        Parallel.forEach(STACKS, STACKS, stack -> {
            var socket = args[2 + stack % (args.length - 2)];
            for (int version = first; version < first + rounds; version++) {
                if (version > 0 && (version + stack) % 10 == 0) {
                    run(socket, "stack rm --detach=false soak" + stack, "");
                }
                run(socket, "stack deploy -q --timeout 5m -c - soak" + stack, FILE.replace("NUMBER", "" + version));
            }
        });
    }

    private static void run(String socket, String line, String input) throws IOException {
        var printed = new ByteArrayOutputStream();
        var out = new PrintStream(printed, true, StandardCharsets.UTF_8);
        var console = new Console(
                out,
                out,
                new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)),
                Console.Terminal.NONE,
                Map.of(
                        "MUSTER_HOST",
                        "unix://" + socket,
                        "HOME",
                        Path.of(socket).getParent().toString()),
                Path.of("/"),
                InstantSource.system(),
                System::nanoTime);
        if (Muster.run(List.of(line.split(" ", -1)), console) != 0) {
            throw new IOException(line + ": " + printed.toString(StandardCharsets.UTF_8));
        }
    }
}
