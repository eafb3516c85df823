package dev.muster.cli.context;

import dev.muster.cli.command.Command;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.command.EachOf;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.console.Console;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.json.Json;
import dev.muster.cli.output.Listing;
import dev.muster.cli.output.NaturalOrder;
import dev.muster.cli.output.Row;
import dev.muster.cli.transport.DaemonAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The commands of {@code muster context}. */
public final class ContextCommands {

    private static final String DEFAULT_DESCRIPTION = "The daemon on this host";

    private static final Listing LISTING = Listing.columns(
                    "Name", "Description", "DockerEndpoint=DOCKER ENDPOINT", "Error")
            .also("Current");

    private ContextCommands() {}

    public static List<Command> commands() {
        return List.of(
                Command.of(
                        "create",
                        "[OPTIONS] CONTEXT",
                        "Create a context",
                        ContextCommands::createFlags,
                        ContextCommands::create),
                Command.of(
                        "export",
                        "CONTEXT [FILE|-]",
                        "Write a context to a file",
                        Flags::none,
                        ContextTransfer::export),
                Command.of(
                        "import",
                        "CONTEXT FILE|-",
                        "Create a context from an exported file",
                        Flags::none,
                        ContextTransfer::take),
                Command.of(
                        "inspect",
                        "[OPTIONS] [CONTEXT...]",
                        "Show context details",
                        () -> new Flags().formatWithShorthand(),
                        ContextInspect::run),
                Command.of("ls", "[OPTIONS]", "List contexts", ContextCommands::listFlags, ContextCommands::list)
                        .alias("list"),
                Command.of(
                                "rm",
                                "[OPTIONS] CONTEXT [CONTEXT...]",
                                "Remove contexts",
                                ContextCommands::removeFlags,
                                ContextCommands::remove)
                        .alias("remove"),
                Command.of("show", "", "Print the name of the current context", Flags::none, ContextCommands::show),
                Command.of(
                        "update",
                        "[OPTIONS] CONTEXT",
                        "Change a context",
                        ContextCommands::updateFlags,
                        ContextCommands::update),
                Command.of("use", "CONTEXT", "Set the current context", Flags::none, ContextCommands::use));
    }

    /** The names of all contexts, for completion. */
    public static List<String> names(Console console) {
        List<String> names = new ArrayList<>(List.of(ContextStore.DEFAULT));
        new ContextStore(console).list().forEach(context -> names.add(context.name()));
        return names;
    }

    private static Flags updateFlags() {
        return new Flags()
                .text("description", "Description of the context")
                .list("docker", "The daemon: host=HOST[,ca=FILE,cert=FILE,key=FILE][,skip-tls-verify=true]");
    }

    private static Flags createFlags() {
        return updateFlags().text("from", "Copy the settings of this context");
    }

    private static Flags listFlags() {
        return new Flags().format().quiet("Show names only");
    }

    private static Flags removeFlags() {
        return new Flags().bool("force", 'f', "Also remove the current context");
    }

    static String current(Invocation invocation) {
        return DaemonChoice.of(invocation.global(), invocation.console()).context();
    }

    /** The host of the default context, which the environment or the flags may set. */
    static String defaultHost(Invocation invocation) {
        DaemonChoice choice = DaemonChoice.of(invocation.global(), invocation.console());
        return choice.host().isEmpty() ? DaemonAddress.DEFAULT : choice.host();
    }

    private static void create(Invocation invocation) {
        var store = new ContextStore(invocation.console());
        String name = invocation.first();
        store.checkNew(name);
        List<String> docker = invocation.list("docker");
        String from = invocation.arguments().find("from").orElseGet(() -> current(invocation));
        Optional<Context> model = from.equals(ContextStore.DEFAULT) || !docker.isEmpty()
                ? Optional.empty()
                : Optional.of(store.get(from));
        Endpoint endpoint = docker.isEmpty()
                ? model.map(Endpoint::of).orElseGet(() -> new Endpoint(defaultHost(invocation), true, Map.of()))
                : Endpoint.parse(invocation, docker);
        store(invocation, name, model.map(Context::document).orElse(Map.of()), endpoint);
        invocation.print(name);
        invocation.warn("Successfully created context \"" + name + "\"");
    }

    private static void update(Invocation invocation) {
        var store = new ContextStore(invocation.console());
        Context before = store.get(invocation.first());
        List<String> docker = invocation.list("docker");
        Endpoint endpoint = docker.isEmpty() ? Endpoint.of(before) : Endpoint.parse(invocation, docker);
        store(invocation, before.name(), before.document(), endpoint);
        invocation.print(before.name());
        invocation.warn("Successfully updated context \"" + before.name() + "\"");
    }

    private static void store(Invocation invocation, String name, Map<String, Object> before, Endpoint endpoint) {
        if (endpoint.host().isEmpty()) {
            throw new CommandFailure("--docker needs a host, such as host=ssh://root@node-1");
        }
        Map<String, Object> document = endpoint.in(before);
        Map<String, Object> metadata = Json.copy(Context.part(before, "Metadata"));
        invocation.arguments().find("description").ifPresent(text -> metadata.put("Description", text));
        document.put("Metadata", metadata);
        new ContextStore(invocation.console()).put(name, document, endpoint.files());
    }

    private static void list(Invocation invocation) {
        String current = current(invocation);
        String format = invocation.text("format");
        List<Context> contexts = new ArrayList<>(new ContextStore(invocation.console()).list());
        contexts.add(ofThisHost(invocation));
        contexts = NaturalOrder.sort(contexts, Context::name);
        if (invocation.is("quiet") && format.isEmpty()) {
            contexts.forEach(context -> invocation.print(context.name()));
            return;
        }
        String mark = format.isEmpty() || format.equals("table") ? " *" : "";
        List<Row> rows = contexts.stream()
                .map(context -> row(context, context.name().equals(current), mark))
                .toList();
        LISTING.print(invocation.console(), format, rows);
    }

    static Context ofThisHost(Invocation invocation) {
        var endpoint = new Endpoint(defaultHost(invocation), true, Map.of());
        Map<String, Object> document = Map.of("Metadata", Map.of("Description", DEFAULT_DESCRIPTION));
        return new Context(ContextStore.DEFAULT, endpoint.in(document), Map.of());
    }

    private static Row row(Context context, boolean used, String mark) {
        return Row.of(
                "Name",
                used ? context.name() + mark : context.name(),
                "Description",
                context.description(),
                "DockerEndpoint",
                context.host(),
                "Error",
                "",
                "Current",
                used);
    }

    private static void show(Invocation invocation) {
        invocation.print(current(invocation));
    }

    private static void use(Invocation invocation) {
        String name = invocation.first();
        if (!name.equals(ContextStore.DEFAULT)) {
            new ContextStore(invocation.console()).get(name);
        }
        CurrentContext.write(invocation.console(), name);
        invocation.print(name);
        invocation.warn("Current context is now \"" + name + "\"");
        DaemonChoice.ofEnvironment(invocation.console())
                .ifPresent(choice -> invocation.warn("Warning: " + choice.source()
                        + " environment variable overrides the active context. To use \""
                        + name + "\", either set the global --context flag, or unset " + choice.source()
                        + " environment variable."));
    }

    private static void remove(Invocation invocation) {
        var store = new ContextStore(invocation.console());
        String current = CurrentContext.read(invocation.console());
        EachOf.echo(invocation, name -> {
            if (name.equals(ContextStore.DEFAULT)) {
                throw new CommandFailure("context \"default\" cannot be removed");
            }
            if (name.equals(current) && !invocation.is("force")) {
                throw new CommandFailure("context \"" + name + "\" is in use, set -f flag to force remove");
            }
            store.remove(name);
            if (name.equals(current)) {
                CurrentContext.write(invocation.console(), ContextStore.DEFAULT);
            }
        });
    }
}
