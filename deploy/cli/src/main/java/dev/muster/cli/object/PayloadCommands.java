package dev.muster.cli.object;

import com.google.protobuf.ByteString;
import dev.muster.api.Annotations;
import dev.muster.api.Driver;
import dev.muster.api.text.LetterCase;
import dev.muster.cli.command.Acceptance;
import dev.muster.cli.command.Command;
import dev.muster.cli.command.EachOf;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.command.ReadModifyWrite;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.object.PayloadKind.Item;
import dev.muster.cli.output.Inspection;
import dev.muster.cli.output.Listing;
import dev.muster.cli.output.NaturalOrder;
import dev.muster.cli.output.Outline;
import dev.muster.cli.output.RelativeTime;
import dev.muster.cli.output.Row;
import dev.muster.cli.progress.StackProgress;
import dev.muster.cli.transport.Route;
import dev.muster.cli.value.Pairs;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The commands of {@code muster secret} and {@code muster config}. */
public final class PayloadCommands {

    /** Maximum number of services that a table cell names. */
    private static final int MAX_USERS = 3;

    private final PayloadKind kind;

    /** A secret may have a driver, and its content is never shown. */
    private final boolean secret;

    private PayloadCommands(PayloadKind kind) {
        this.kind = kind;
        this.secret = kind instanceof Secrets;
    }

    public static List<Command> secrets() {
        return new PayloadCommands(new Secrets()).commands();
    }

    public static List<Command> configs() {
        return new PayloadCommands(new Configs()).commands();
    }

    private List<Command> commands() {
        String word = kind.word();
        String one = LetterCase.upper(word);
        String several = one + " [" + one + "...]";
        return List.of(
                Command.of(
                        "create",
                        "[OPTIONS] " + one + (secret ? " [file|-]" : " file|-"),
                        "Create a " + word + " from a file or standard input",
                        this::createFlags,
                        this::create),
                Command.of(
                        "inspect",
                        "[OPTIONS] " + several,
                        secret ? "Show secret details, without the content" : "Show config details",
                        Inspection::prettyFlags,
                        this::inspect),
                Command.of("ls", "[OPTIONS]", "List " + word + "s", PayloadCommands::listFlags, this::list)
                        .alias("list"),
                Command.of("rm", several, "Remove " + word + "s", Flags::none, this::remove)
                        .alias("remove"),
                Command.of(
                        "update",
                        "[OPTIONS] " + one + " [file|-]",
                        "Change the content of a " + word + ", and update the services that use it",
                        PayloadCommands::updateFlags,
                        this::update));
    }

    private Flags createFlags() {
        var flags = new Flags();
        if (secret) {
            flags.text("driver", 'd', "Driver that provides the secret's content");
        }
        return flags.list("label", 'l', "Labels").text("template-driver", "Template driver for the content: golang");
    }

    private void create(Invocation invocation) {
        var annotations =
                Annotations.newBuilder().setName(invocation.first()).putAllLabels(Pairs.map(invocation.list("label")));
        var templating = Optional.of(invocation.text("template-driver"))
                .filter(name -> !name.isEmpty())
                .map(name -> Driver.newBuilder().setName(name).build());
        invocation.print(kind.create(invocation, annotations.build(), templating));
    }

    private static Flags listFlags() {
        return new Flags()
                .bool("all", 'a', "Show earlier versions too")
                .filter()
                .format()
                .quiet("Show only IDs");
    }

    private void list(Invocation invocation) {
        var names = Listing.columns("ID", "Name");
        var listing = (secret ? names.with("Driver") : names)
                .with("CreatedAt=CREATED", "UpdatedAt=UPDATED", "Version", "UsedBy=USED BY");
        Instant now = invocation.now();
        List<Item> items = NaturalOrder.sort(kind.list(invocation), Item::name);
        listing.list(invocation, kind.word() + "Format", items, Item::id, item -> row(item, now));
    }

    private Row row(Item item, Instant now) {
        List<String> users = users(item);
        String more = users.size() > MAX_USERS ? " and " + (users.size() - MAX_USERS) + " more" : "";
        Row names = Row.of("ID", item.id(), "Name", item.name());
        return (secret ? names.with("Driver", item.driver()) : names)
                .with("CreatedAt", RelativeTime.ago(item.meta().getCreatedAt(), now))
                .with("UpdatedAt", RelativeTime.ago(item.meta().getUpdatedAt(), now))
                .with("Version", Math.max(1, item.version()))
                .with(
                        "UsedBy",
                        String.join(", ", users.stream().limit(MAX_USERS).toList()) + more)
                .withLabelsField(item.annotations().getLabelsMap());
    }

    /** The services that use the object. Those that would use it after a rollback are marked. */
    private static List<String> users(Item item) {
        Stream<String> former = item.users().getFormerList().stream().map(name -> name + " (rollback)");
        return Stream.concat(item.users().getServicesList().stream(), former).toList();
    }

    private void inspect(Invocation invocation) {
        if (invocation.is("pretty")) {
            Inspection.pretty(invocation, name -> pretty(kind.get(invocation, name)));
            return;
        }
        String path = "/" + kind.word() + "s/";
        Inspection.print(
                invocation, kind.word(), name -> Route.to(path + URLEncoder.encode(name, StandardCharsets.UTF_8)));
    }

    private String pretty(Item item) {
        Outline out = new Outline().line("ID", item.id()).line("Name", item.name());
        out.labels("Labels", item.annotations().getLabelsMap());
        if (secret) {
            out.line("Driver", item.driver());
        }
        out.line("Created at", RelativeTime.stamp(item.meta().getCreatedAt()));
        out.line("Updated at", RelativeTime.stamp(item.meta().getUpdatedAt()));
        out.line("Version", Math.max(1, item.version()));
        out.line("Used by", String.join(", ", users(item)));
        if (!secret) {
            out.plain("Data:").plain(item.data().toStringUtf8());
        }
        return out.toString();
    }

    private void remove(Invocation invocation) {
        EachOf.echo(invocation, name -> kind.remove(invocation, name));
    }

    private static Flags updateFlags() {
        return Acceptance.addTo(new Flags())
                .bool("detach", 'd', "Return immediately: do not wait until the services have the new content")
                .list("label-add", "Add or update labels: KEY=VALUE")
                .list("label-rm", "Remove labels")
                .quiet("Do not show progress");
    }

    /** Changes the labels or the content. Services that use the object get the new content. */
    private void update(Invocation invocation) {
        String name = invocation.first();
        ByteString data = newData(invocation);
        Map<String, String> services = ReadModifyWrite.make(() -> {
            Item before = kind.get(invocation, name);
            var annotations = before.annotations().toBuilder();
            invocation.list("label-rm").forEach(annotations::removeLabels);
            annotations.putAllLabels(Pairs.map(invocation.list("label-add")));
            var updated = kind.update(invocation, before, annotations.build(), data);
            invocation.print(
                    (updated.meta().equals(before.meta()) ? "Unchanged " : "Updating ") + kind.word() + " " + name);
            return new TreeMap<>(updated.services());
        });
        services.values().stream().sorted().forEach(service -> invocation.print("Updating service " + service));
        if (!invocation.is("detach")) {
            new StackProgress(invocation, invocation.is("quiet"), "muster service ls").await(services);
        }
    }

    /** Empty if only labels change. */
    private static ByteString newData(Invocation invocation) {
        if (invocation.operands().size() > 1) {
            return Payload.read(invocation.operands().get(1), invocation.console());
        }
        if (!invocation.arguments().hasAny("label-add", "label-rm")) {
            throw invocation.failure("nothing to change: specify a file, or - for standard input");
        }
        return ByteString.EMPTY;
    }
}
