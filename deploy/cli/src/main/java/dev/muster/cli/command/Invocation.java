package dev.muster.cli.command;

import com.google.protobuf.MessageLite;
import dev.muster.api.Filter;
import dev.muster.api.text.JsonValue;
import dev.muster.cli.console.Console;
import dev.muster.cli.console.Question;
import dev.muster.cli.flag.Arguments;
import dev.muster.cli.flag.Filters;
import dev.muster.cli.json.Json;
import dev.muster.cli.transport.Daemon;
import dev.muster.cli.transport.DockerStreams;
import dev.muster.cli.transport.Route;
import dev.muster.rpc.Call;
import java.time.Instant;
import java.util.List;

/**
 * One run of a command.
 *
 * @param path the command as the user calls it: {@code muster service create}
 * @param global the flags before the command
 * @param daemon connects on first use
 */
public record Invocation(
        String path, Command command, Arguments global, Arguments arguments, Console console, Daemon daemon) {

    /** Prints a line on standard output. */
    public void print(String line) {
        console.print(line);
    }

    /** Prints a line on standard error. */
    public void warn(String line) {
        console.warn(line);
    }

    /** Whether the flag was given. */
    public boolean has(String flag) {
        return arguments.has(flag);
    }

    public boolean is(String flag) {
        return arguments.is(flag);
    }

    public String text(String flag) {
        return arguments.text(flag);
    }

    public List<String> list(String flag) {
        return arguments.list(flag);
    }

    /** The arguments that are not flags. */
    public List<String> operands() {
        return arguments.rest();
    }

    /** The first operand. */
    public String first() {
        return arguments.first();
    }

    /** The values of {@code --filter}. */
    public List<Filter> filters() {
        return Filters.of(list("filter"));
    }

    public Instant now() {
        return console.clock().instant();
    }

    /** Makes a call to the daemon that has one answer. */
    public <Q extends MessageLite, R extends MessageLite> R call(Call<Q, R> call, Q request) {
        return daemon.call(call, request);
    }

    /** The answer of a Docker-compatible route. */
    public JsonValue get(Route route) {
        return Json.read(daemon.json(route.toString()));
    }

    /** Asks a Docker-compatible route to do something, and returns its answer. The body is JSON, or empty. */
    public JsonValue post(Route route, String body) {
        return Json.read(daemon.json("POST", route, body));
    }

    public DockerStreams streams() {
        return daemon.streams();
    }

    /** Prints the command's help. For commands that do nothing without options. */
    public void printHelp() {
        console.out()
                .print(new Help(console.terminal().columns())
                        .ofCommand(path, command, command.flags().get()));
    }

    public CommandFailure failure(String message) {
        return new CommandFailure(message);
    }

    /** Reads a key or a password without showing it. */
    public String askSecret(String what, String question) {
        return Question.secret(console, question)
                .orElseThrow(() -> new CommandFailure("this terminal would show the " + what
                        + ": pass it on standard input instead (stty does not work here)"));
    }
}
