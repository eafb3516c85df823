package dev.muster.cli.network;

import dev.muster.cli.command.Command;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.flag.Arguments;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.json.Json;
import dev.muster.cli.transport.Route;
import dev.muster.cli.value.Pairs;
import java.util.Map;
import java.util.TreeMap;

/** {@code network connect} and {@code network disconnect}, for stand-alone containers of this node. */
final class ConnectCommands {
    private static final String OPERANDS = "[OPTIONS] NETWORK CONTAINER";

    private ConnectCommands() {}

    static Command connect() {
        return Command.of(
                "connect",
                OPERANDS,
                "Attach a stand-alone container to a network",
                ConnectCommands::flags,
                invocation -> send(invocation, "connect", "EndpointConfig", endpoint(invocation.arguments())));
    }

    static Command disconnect() {
        return Command.of(
                "disconnect",
                OPERANDS,
                "Detach a stand-alone container from a network",
                () -> new Flags()
                        .bool("force", 'f', "For Docker compatibility; a stopped container is detached anyway"),
                invocation -> send(invocation, "disconnect", "Force", invocation.is("force")));
    }

    private static Flags flags() {
        return new Flags()
                .list("alias", "Aliases of the container in this network")
                .list("driver-opt", "Driver options; they are stored, but have no effect")
                .integer("gw-priority", "0", "The network with the highest priority provides the default gateway")
                .text("ip", "IPv4 address")
                .text("ip6", "IPv6 address")
                .list("link", "Links to other containers: NAME:ALIAS")
                .list("link-local-ip", "Link-local addresses");
    }

    private static Map<String, Object> endpoint(Arguments flags) {
        return Map.of(
                "Aliases", flags.list("alias"),
                "Links", flags.list("link"),
                "DriverOpts", Pairs.map(flags.list("driver-opt")),
                "GwPriority", flags.number("gw-priority"),
                "IPAMConfig",
                        Map.of(
                                "IPv4Address",
                                flags.text("ip"),
                                "IPv6Address",
                                flags.text("ip6"),
                                "LinkLocalIPs",
                                flags.list("link-local-ip")));
    }

    private static void send(Invocation invocation, String verb, String field, Object value) {
        var words = invocation.operands();
        var body = new TreeMap<>(Map.of("Container", words.getLast(), field, value));
        invocation
                .daemon()
                .json("POST", Route.to("/networks").typed(words.getFirst()).part(verb), Json.compact(body));
    }
}
