package dev.muster.cli.network;

import dev.muster.cli.command.Command;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.json.Json;
import dev.muster.cli.transport.Route;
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
                invocation ->
                        send(invocation, "connect", "EndpointConfig", Map.of("Aliases", invocation.list("alias"))));
    }

    static Command disconnect() {
        return Command.of(
                "disconnect",
                OPERANDS,
                "Detach a stand-alone container from a network",
                () -> new Flags()
                        .bool("force", 'f', "For Docker's scripts: a container that does not run is detached anyway"),
                invocation -> send(invocation, "disconnect", "Force", invocation.is("force")));
    }

    private static Flags flags() {
        return new Flags()
                .list("alias", "Additional names of the container in this network")
                .list("driver-opt", "Options of the driver")
                .notYet()
                .integer("gw-priority", "0", "The network with the highest priority provides the default gateway")
                .notYet()
                .text("ip", "IPv4 address")
                .notYet()
                .text("ip6", "IPv6 address")
                .notYet()
                .list("link", "Containers to link to")
                .notYet()
                .list("link-local-ip", "Link-local addresses")
                .notYet();
    }

    private static int send(Invocation invocation, String verb, String field, Object value) {
        var words = invocation.operands();
        var body = new TreeMap<>(Map.of("Container", words.getLast(), field, value));
        invocation
                .daemon()
                .json("POST", Route.to("/networks").typed(words.getFirst()).part(verb), Json.compact(body));
        return 0;
    }
}
