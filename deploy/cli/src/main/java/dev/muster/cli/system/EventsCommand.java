package dev.muster.cli.system;

import dev.muster.api.text.JsonValue;
import dev.muster.cli.command.Command;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.command.TimeFlag;
import dev.muster.cli.flag.Filters;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.json.Json;
import dev.muster.cli.output.Inspection;
import dev.muster.cli.transport.Route;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** {@code muster events}: what happens on this node and, on a manager, in the cluster. */
public final class EventsCommand {
    private EventsCommand() {}

    public static Command command() {
        return Command.of(
                "events",
                "[OPTIONS]",
                "Show the events of this node and its cluster",
                EventsCommand::flags,
                EventsCommand::run);
    }

    private static Flags flags() {
        return new Flags()
                .list(
                        "filter",
                        'f',
                        "filter",
                        "Only events that match a filter, such as type=container or event=die",
                        Filters::check)
                .format()
                .text("since", "Show events since this time: a timestamp, or a duration such as 30m")
                .text("until", "Show events until this time");
    }

    private static void run(Invocation invocation) {
        var route = Route.to("/events")
                .with("since", TimeFlag.seconds(invocation, "since"))
                .with("until", TimeFlag.seconds(invocation, "until"))
                .filters(invocation.filters());
        var format = invocation.text("format");
        invocation.streams().get(route.toString(), body -> {
            var lines = new BufferedReader(new InputStreamReader(body, StandardCharsets.UTF_8));
            for (var line = lines.readLine(); line != null; line = lines.readLine()) {
                var event = Json.read(line);
                invocation.print(format.isEmpty() ? inWords(event) : Inspection.render(format, "event", event.map()));
                // checkError also flushes the line.
                if (invocation.console().out().checkError()) {
                    return;
                }
            }
        });
    }

    private static String inWords(JsonValue event) {
        var actor = event.at("Actor");
        var attributes = new TreeMap<>(actor.textMap("Attributes"))
                .entrySet().stream().map(Object::toString).collect(Collectors.joining(", "));
        return String.join(
                        " ",
                        Instant.ofEpochSecond(0, event.number("timeNano")).toString(),
                        event.text("Type"),
                        event.text("Action"),
                        actor.text("ID"))
                + (attributes.isEmpty() ? "" : " (" + attributes + ")");
    }
}
