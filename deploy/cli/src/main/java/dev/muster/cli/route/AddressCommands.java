package dev.muster.cli.route;

import dev.muster.api.AddressSpec;
import dev.muster.api.AddressStatus;
import dev.muster.api.CreateAddressRequest;
import dev.muster.api.ListAddressesRequest;
import dev.muster.api.RemoveAddressRequest;
import dev.muster.api.call.AddressCalls;
import dev.muster.api.text.ShownText;
import dev.muster.cli.command.Command;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.command.EachOf;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.output.Listing;
import dev.muster.cli.output.Row;
import dev.muster.host.Sleep;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/** The commands of {@code muster address}. */
public final class AddressCommands {
    private static final Listing LISTING = Listing.columns("Name", "Addresses", "Holder", "Standby");
    private static final Duration POLL = Duration.ofMillis(500);

    /** A hook may take half a minute. */
    private static final Duration TIMEOUT = Duration.ofSeconds(45);

    private AddressCommands() {}

    public static List<Command> commands() {
        return List.of(
                Command.of(
                        "create",
                        "[OPTIONS] NAME [ADDRESS...]",
                        "Create a floating address, and wait until a node holds it",
                        () -> new Flags()
                                .list("constraint", "Limit the candidates, as in node.labels.edge==true")
                                .bool("detach", 'd', "Do not wait for a holder")
                                .text("hook", "Program on each candidate that brings the traffic to a new holder"),
                        AddressCommands::create),
                Command.of(
                                "ls",
                                "[OPTIONS]",
                                "List floating addresses and their holders",
                                () -> new Flags().format().quiet("Show names only"),
                                AddressCommands::list)
                        .alias("list"),
                Command.of(
                                "rm",
                                "NAME [NAME...]",
                                "Remove floating addresses; their clients lose their connections",
                                Flags::none,
                                invocation -> EachOf.run(invocation, name -> remove(invocation, name)))
                        .alias("remove"));
    }

    private static void create(Invocation invocation) {
        var spec = AddressSpec.newBuilder()
                .setName(invocation.first())
                .addAllAddresses(
                        invocation.operands().subList(1, invocation.operands().size()))
                .addAllConstraints(invocation.list("constraint"))
                .setHook(invocation.text("hook"));
        var name = invocation
                .call(
                        AddressCalls.create(),
                        CreateAddressRequest.newBuilder().setSpec(spec).build())
                .getSpec()
                .getName();
        if (invocation.is("detach")) {
            invocation.print(name);
            return;
        }
        var status = awaitHolder(invocation, name);
        warn(invocation, status);
        if (status.getVrrpBlocked()) {
            throw new CommandFailure(name
                    + " was created, but can have several holders until you allow VRRP. To remove it, run `muster address rm "
                    + name + "`");
        }
        if (!status.getWorks()) {
            throw new CommandFailure(name
                    + " was created, but does not work yet: see `muster address ls`, or remove it with `muster address rm "
                    + name + "`");
        }
        invocation.print(ShownText.line(sentence(status)));
    }

    private static AddressStatus awaitHolder(Invocation invocation, String name) {
        var nanos = invocation.console().nanos();
        long deadline = nanos.getAsLong() + TIMEOUT.toNanos();
        while (true) {
            var status = fetch(invocation).stream()
                    .filter(one -> one.getSpec().getName().equals(name))
                    .findFirst()
                    .orElseThrow(() -> new CommandFailure(name + " was removed meanwhile"));
            if (((status.getWorks() || status.getVrrpBlocked()) && !status.getStarting())
                    || nanos.getAsLong() - deadline >= 0) {
                return status;
            }
            Sleep.sleep(POLL);
        }
    }

    /** {@code web (192.0.2.100) is held by node-2. Standby: node-1.} */
    public static String sentence(AddressStatus status) {
        var spec = status.getSpec();
        return spec.getName()
                + (spec.getAddressesCount() == 0 ? "" : " (" + String.join(", ", spec.getAddressesList()) + ")")
                + " is held by " + names(status.getHoldersList(), "no connected node") + ". Standby: "
                + names(status.getStandbysList(), "none") + ".";
    }

    private static void list(Invocation invocation) {
        var all = fetch(invocation);
        LISTING.list(
                invocation,
                "",
                all,
                status -> status.getSpec().getName(),
                status -> Row.of(
                        "Name", status.getSpec().getName(),
                        "Addresses",
                                status.getSpec().getAddressesCount() == 0
                                        ? "(hook)"
                                        : String.join(", ", status.getSpec().getAddressesList()),
                        "Holder", names(status.getHoldersList(), "none"),
                        "Standby", names(status.getStandbysList(), "none"),
                        "Constraints", String.join(", ", status.getSpec().getConstraintsList()),
                        "Hook", status.getSpec().getHook(),
                        "Works", status.getWorks(),
                        "Problems", String.join(" ", status.getProblemsList())));
        if (!Listing.isQuiet(invocation)) {
            all.forEach(status -> warn(invocation, status));
        }
    }

    private static String names(List<AddressStatus.Node> nodes, String ifNone) {
        return nodes.isEmpty()
                ? ifNone
                : nodes.stream()
                        .map(node -> node.getHostname() + (node.getNote().isEmpty() ? "" : " (" + node.getNote() + ")"))
                        .collect(Collectors.joining(", "));
    }

    private static void warn(Invocation invocation, AddressStatus status) {
        status.getProblemsList()
                .forEach(problem ->
                        invocation.warn(ShownText.line(status.getSpec().getName() + ": " + problem)));
    }

    private static void remove(Invocation invocation, String name) {
        var spec = invocation
                .call(
                        AddressCalls.remove(),
                        RemoveAddressRequest.newBuilder().setName(name).build())
                .getSpec();
        invocation.print(spec.getName());
        if (!spec.getHook().isEmpty()) {
            invocation.warn(
                    "Muster does not undo the changes of the hook. Remove the address or the DNS record at your provider too.");
        }
    }

    private static List<AddressStatus> fetch(Invocation invocation) {
        return invocation
                .call(AddressCalls.list(), ListAddressesRequest.getDefaultInstance())
                .getAddressesList();
    }
}
