package dev.muster.cli.container;

import dev.muster.cli.command.EachOf;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.json.Json;
import dev.muster.cli.output.Table;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Commands that change the state of containers, one after the other, or show their processes. */
final class ContainerLifecycle {
    private ContainerLifecycle() {}

    static Flags killFlags() {
        return new Flags().text("signal", 's', "Signal to send (default KILL)");
    }

    static Flags stopFlags() {
        return new Flags()
                .text("signal", 's', "Signal to send first")
                .checked(
                        "timeout",
                        't',
                        "int",
                        "",
                        "Seconds until the container is killed (-1: never)",
                        ContainerList::checkNumber);
    }

    /**
     * Runs an action on each container.
     *
     * @param what the last part of the route
     */
    static void each(Invocation invocation, String what) {
        EachOf.echo(invocation, container -> {
            var route = ContainerRoutes.of(container, what)
                    .with("signal", invocation.arguments().find("signal").orElse(""))
                    .with("t", invocation.arguments().find("timeout").orElse(""));
            // No timeout: the container's grace period may have any length.
            invocation.streams().post(route.toString(), _ -> {});
        });
    }

    static void await(Invocation invocation) {
        EachOf.run(invocation, container -> {
            var route = ContainerRoutes.of(container, "wait");
            invocation.streams().post(route.toString(), body -> invocation.print("" + exitCode(body)));
        });
    }

    /** The exit code in the response to a wait request. */
    static int exitCode(InputStream answer) throws IOException {
        return (int) Json.read(new String(answer.readAllBytes(), StandardCharsets.UTF_8))
                .number("StatusCode");
    }

    static void top(Invocation invocation) {
        List<String> words = invocation.operands();
        var path = ContainerRoutes.of(words.getFirst(), "top")
                .with("ps_args", String.join(" ", words.subList(1, words.size())));
        var processes = invocation.get(path);
        var table = new Table().row(processes.texts("Titles"));
        processes.items("Processes").forEach(process -> table.row(process.texts()));
        invocation.console().out().print(table.render());
    }

    static void changes(Invocation invocation) {
        var path = ContainerRoutes.of(invocation.first(), "changes");
        for (var change : invocation.get(path).items()) {
            invocation.print("CAD".charAt((int) change.number("Kind")) + " " + change.text("Path"));
        }
    }
}
