package dev.muster.cli.container;

import dev.muster.cli.command.EachOf;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.output.Table;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Commands that change the state of containers, one after the other, or show their processes. */
final class ContainerLife {
    private ContainerLife() {}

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
    static int each(Invocation invocation, String what) {
        return EachOf.run(invocation.arguments().rest(), container -> {
            var route = ContainerRoutes.of(container, what)
                    .with("signal", invocation.arguments().find("signal").orElse(""))
                    .with("t", invocation.arguments().find("timeout").orElse(""));
            // No timeout: the container's grace period may have any length.
            invocation.daemon().streams().post(route.toString(), _ -> {});
            invocation.print(container);
        });
    }

    static int await(Invocation invocation) {
        return EachOf.run(
                invocation.arguments().rest(), container -> invocation.print("" + exitCode(invocation, container)));
    }

    /** Waits until the container ends, and returns its exit code. */
    static int exitCode(Invocation invocation, String container) {
        var code = new int[1];
        invocation
                .daemon()
                .streams()
                .post(ContainerRoutes.of(container, "wait").toString(), body -> code[0] = exitCode(body));
        return code[0];
    }

    /** The exit code in the response to a wait request. */
    static int exitCode(InputStream answer) throws IOException {
        return (int) JsonFields.parse(new String(answer.readAllBytes(), StandardCharsets.UTF_8))
                .at("StatusCode")
                .number();
    }

    static int top(Invocation invocation) {
        List<String> words = invocation.arguments().rest();
        var path = ContainerRoutes.of(words.getFirst(), "top")
                .with("ps_args", String.join(" ", words.subList(1, words.size())));
        var processes = JsonFields.parse(invocation.daemon().json(path.toString()));
        var table = new Table().row(texts(processes.at("Titles")));
        processes.at("Processes").items().forEach(process -> table.row(texts(process)));
        invocation.console().out().print(table.render());
        return 0;
    }

    private static List<String> texts(JsonFields list) {
        return list.items().stream().map(JsonFields::text).toList();
    }

    static int changes(Invocation invocation) {
        var path = ContainerRoutes.of(invocation.arguments().first(), "changes");
        for (var change :
                JsonFields.parse(invocation.daemon().json(path.toString())).items()) {
            invocation.print("CAD".charAt((int) change.at("Kind").number()) + " "
                    + change.at("Path").text());
        }
        return 0;
    }
}
