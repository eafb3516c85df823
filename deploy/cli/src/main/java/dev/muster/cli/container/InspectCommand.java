package dev.muster.cli.container;

import dev.muster.cli.command.Command;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.output.Inspection;
import dev.muster.cli.transport.DaemonFailure;
import dev.muster.cli.transport.Route;
import java.util.List;

/** {@code muster inspect}: shows the object with a given name or id, whatever its kind. */
public final class InspectCommand {
    /** A kind of object. The kinds are tried one after the other, in a fixed order. */
    private record Kind(String name, String path, String part) {
        Route route(String object) {
            var route = Route.to(path).typed(object);
            return part.isEmpty() ? route : route.part(part);
        }
    }

    private static final List<Kind> KINDS = List.of(
            new Kind("container", "/containers", "json"),
            new Kind("image", "/images", "json"),
            new Kind("network", "/networks", ""),
            new Kind("volume", "/volumes", ""),
            new Kind("node", "/nodes", ""),
            new Kind("service", "/services", ""),
            new Kind("task", "/tasks", ""),
            new Kind("secret", "/secrets", ""),
            new Kind("config", "/configs", ""));

    private InspectCommand() {}

    public static Command command() {
        return Command.of(
                "inspect",
                "[OPTIONS] NAME|ID [NAME|ID...]",
                "Show objects of any kind in full",
                () -> new Flags()
                        .formatWithShorthand()
                        .bool("size", 's', "Show containers' sizes")
                        .text("type", "Show only objects of this kind"),
                invocation -> Inspection.print(
                        invocation, invocation.text("format"), invocation.operands(), name -> find(invocation, name)));
    }

    private static Inspection.Found find(Invocation invocation, String name) {
        var type = invocation.text("type");
        var kinds = KINDS.stream()
                .filter(kind -> type.isEmpty() || kind.name().equals(type))
                .toList();
        if (kinds.isEmpty()) {
            throw new CommandFailure("\"" + type + "\" is not a valid value for --type");
        }
        for (var kind : kinds) {
            var path = kind.route(name)
                    .with("size", invocation.is("size") && kind.name().equals("container"));
            try {
                return new Inspection.Found(kind.name(), invocation.daemon().json(path.toString()));
            } catch (DaemonFailure failure) {
                // Workers know nothing of the cluster's objects.
                if (!failure.isNotFound() && !failure.code().equals("unavailable")) {
                    throw failure;
                }
            }
        }
        throw new DaemonFailure("not_found", "No such object: " + name);
    }
}
