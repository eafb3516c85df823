package dev.muster.cli.network;

import dev.muster.api.Annotations;
import dev.muster.api.CreateNetworkRequest;
import dev.muster.api.Driver;
import dev.muster.api.GetNetworkRequest;
import dev.muster.api.ListNetworksRequest;
import dev.muster.api.Names;
import dev.muster.api.Network;
import dev.muster.api.NetworkSpec;
import dev.muster.api.RemoveNetworkRequest;
import dev.muster.api.call.ControlCalls;
import dev.muster.api.network.NetworkDriver;
import dev.muster.cli.command.Command;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.command.EachOf;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.console.Question;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.output.Inspection;
import dev.muster.cli.output.Listing;
import dev.muster.cli.output.NaturalOrder;
import dev.muster.cli.output.RelativeTime;
import dev.muster.cli.output.Row;
import dev.muster.cli.output.Words;
import dev.muster.cli.transport.DaemonFailure;
import dev.muster.cli.transport.Route;
import dev.muster.cli.value.Pairs;
import java.util.List;
import java.util.function.Function;

/** The commands of {@code muster network}. */
public final class NetworkCommands {

    private static final Listing LISTING = Listing.columns("ID=NETWORK ID", "Name", "Driver", "Scope");

    private NetworkCommands() {}

    public static List<Command> commands() {
        return List.of(
                ConnectCommands.connect(),
                Command.of(
                        "create",
                        "[OPTIONS] NETWORK",
                        "Create a network",
                        NetworkCommands::createFlags,
                        NetworkCommands::create),
                ConnectCommands.disconnect(),
                Command.of(
                        "inspect",
                        "[OPTIONS] NETWORK [NETWORK...]",
                        "Show network details",
                        NetworkCommands::inspectFlags,
                        NetworkCommands::inspect),
                Command.of("ls", "[OPTIONS]", "List networks", NetworkCommands::listFlags, NetworkCommands::list)
                        .alias("list"),
                NetworkPrune.command(),
                Command.of(
                                "rm",
                                "[OPTIONS] NETWORK [NETWORK...]",
                                "Remove networks",
                                NetworkCommands::removeFlags,
                                NetworkCommands::remove)
                        .alias("remove"));
    }

    private static Flags createFlags() {
        return new Flags()
                .bool("attachable", "Allow stand-alone containers to attach")
                .list("aux-address", "map", "Reserved addresses: NAME=IP", _ -> {})
                .text("config-from", "Copy the subnets and options from this configuration network")
                .bool("config-only", "Create a configuration for --config-from, on this host")
                .text("driver", 'd', "overlay (the default on a manager), bridge (elsewhere) or macvlan")
                .list("gateway", "strings", "Gateway of a subnet", _ -> {})
                .bool("ingress", "Create the ingress network, for published ports")
                .bool("internal", "Block access from the network to the outside")
                .list("ip-range", "strings", "Part of a subnet from which containers get their addresses", _ -> {})
                .text("ipam-driver", "string", "default", "IPAM driver, which assigns addresses")
                .list("ipam-opt", "map", "Options of the IPAM driver", _ -> {})
                .boolTrue("ipv4", "IPv4 addresses")
                .bool("ipv6", "IPv6 addresses")
                .list("label", "Labels")
                .list("opt", 'o', "map", "Options of the driver", _ -> {})
                .text("scope", "swarm, for a macvlan network of services")
                .list("subnet", "strings", "Subnet: CIDR", _ -> {});
    }

    private static void create(Invocation invocation) {
        var flags = invocation.arguments();
        if (!flags.is("ipv4")) {
            throw new CommandFailure("--ipv4=false is not supported yet");
        }
        // Scripts that were written for Docker expect its default.
        boolean asDocker =
                invocation.console().variable("MUSTER_CALLED_AS").equals("docker") && !flags.hasAny("ingress", "scope");
        var driver = flags.find("driver").orElse(asDocker ? NetworkDriver.BRIDGE.word() : "");
        NetworkSpec.Builder spec = NetworkSpec.newBuilder()
                .setAnnotations(
                        Annotations.newBuilder().setName(flags.first()).putAllLabels(Pairs.map(flags.list("label"))))
                .setDriver(Driver.newBuilder().setName(driver).putAllOptions(Pairs.map(flags.list("opt"))))
                .setIpv6(flags.is("ipv6"))
                .setInternal(flags.is("internal"))
                .setAttachable(flags.is("attachable"))
                .setIngress(flags.is("ingress"))
                .setConfigOnly(flags.is("config-only"))
                .setConfigFrom(flags.text("config-from"))
                .setScope(flags.text("scope"));
        IpamFlags.of(flags).ifPresent(spec::setIpam);
        var request = CreateNetworkRequest.newBuilder().setSpec(spec).build();
        var response = invocation.call(ControlCalls.createNetwork(), request);
        response.getWarningsList().forEach(invocation::warn);
        invocation.print(response.getNetwork().getId());
    }

    private static Flags listFlags() {
        return new Flags()
                .filter()
                .format()
                .bool("no-trunc", "Do not truncate IDs")
                .quiet("Show only IDs");
    }

    private static void list(Invocation invocation) {
        var request = ListNetworksRequest.newBuilder()
                .addAllFilters(invocation.filters())
                .build();
        var found = invocation.call(ControlCalls.listNetworks(), request).getNetworksList();
        List<Network> networks = NaturalOrder.sort(found, Names::of);
        Function<Network, String> id =
                network -> invocation.is("no-trunc") ? network.getId() : Words.shortId(network.getId());
        LISTING.list(invocation, "networksFormat", networks, id, network -> row(network, id.apply(network)));
    }

    private static Row row(Network network, String id) {
        NetworkSpec spec = network.getSpec();

        return Row.of(
                        "ID",
                        id,
                        "Name",
                        spec.getAnnotations().getName(),
                        "Driver",
                        NetworkDriver.word(spec),
                        "Scope",
                        NetworkDriver.scope(spec),
                        "IPv4",
                        "true",
                        "IPv6",
                        Boolean.toString(spec.getIpv6()),
                        "Internal",
                        Boolean.toString(spec.getInternal()))
                .withLabelsField(spec.getAnnotations().getLabelsMap())
                .with("CreatedAt", RelativeTime.stamp(network.getMeta().getCreatedAt()));
    }

    private static Flags inspectFlags() {
        return new Flags().formatWithShorthand().bool("verbose", 'v', "Show services and peers too");
    }

    private static void inspect(Invocation invocation) {
        String verbose = invocation.is("verbose") ? "true" : "";
        Inspection.print(
                invocation, "network", name -> Route.to("/networks").typed(name).with("verbose", verbose));
    }

    private static Flags removeFlags() {
        return new Flags().bool("force", 'f', "No error if a network does not exist");
    }

    private static void remove(Invocation invocation) {
        EachOf.run(invocation, name -> {
            try {
                if (isIngress(invocation, name) && !confirmed(invocation)) {
                    return;
                }
                var request = RemoveNetworkRequest.newBuilder().setId(name).build();
                invocation.call(ControlCalls.removeNetwork(), request);
            } catch (DaemonFailure failure) {
                if (invocation.is("force") && failure.isNotFound()) {
                    return;
                }
                throw failure;
            }
            invocation.print(name);
        });
    }

    private static boolean isIngress(Invocation invocation, String name) {
        var request = GetNetworkRequest.newBuilder().setId(name).build();
        Network network = invocation.call(ControlCalls.getNetwork(), request).getNetwork();
        return network.getSpec().getIngress();
    }

    private static boolean confirmed(Invocation invocation) {
        return Question.ask(
                invocation.console(),
                "WARNING! This is the routing mesh's network: services that publish ports become unreachable.\n"
                        + "Are you sure you want to continue? [y/N] ");
    }
}
