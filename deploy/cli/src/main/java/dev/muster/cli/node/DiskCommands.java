package dev.muster.cli.node;

import dev.muster.api.NodeContentsRequest;
import dev.muster.api.NodeItem;
import dev.muster.api.PlanPruneRequest;
import dev.muster.api.PruneNodeRequest;
import dev.muster.api.PruneNodeResponse;
import dev.muster.api.call.ControlCalls;
import dev.muster.api.node.NodeItems;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.output.Listing;
import dev.muster.cli.output.Prune;
import dev.muster.cli.output.Row;
import dev.muster.host.SizeText;

/** {@code muster node df} and {@code muster node prune}: the disk of any node, through a manager. */
final class DiskCommands {
    private static final Listing ITEMS = Listing.columns("Type", "Name", "Size", "Use");

    private DiskCommands() {}

    static void list(Invocation invocation) {
        var request = NodeContentsRequest.newBuilder().setNode(invocation.first());
        var contents = invocation.call(ControlCalls.nodeContents(), request.build());
        ITEMS.print(invocation, contents.getItemsList(), DiskCommands::row);
        int more = contents.getContainers().getCount()
                + contents.getImages().getCount()
                + contents.getVolumes().getCount()
                - contents.getItemsCount();
        if (more > 0) {
            invocation.warn(more + " smaller items are not listed");
        }
        if (!invocation.text("format").isEmpty()) {
            return;
        }
        invocation.print(
                "\nContainers " + SizeText.onDisk(contents.getContainers().getBytes())
                        + ", images " + SizeText.onDisk(contents.getImages().getBytes())
                        + ", volumes " + SizeText.onDisk(contents.getVolumes().getBytes())
                        + ", free " + SizeText.onDisk(contents.getFreeBytes()));
    }

    private static Row row(NodeItem item) {
        return Row.of(
                        "Type",
                        NodeItems.kind(item),
                        "Name",
                        item.getName(),
                        "Size",
                        item.hasBytes() ? SizeText.onDisk(item.getBytes()) : "N/A",
                        "Use",
                        item.getKind() == NodeItem.Kind.CONTAINER ? item.getState() : NodeItems.use(item))
                .number("Size", item.hasBytes(), item.getBytes());
    }

    static Flags pruneFlags() {
        return new Flags()
                .bool("containers", "Remove stopped stand-alone containers")
                .bool("dry-run", "Only list what would be removed")
                .bool("force", 'f', "Do not ask for confirmation")
                .bool("images", "Remove unused images")
                .bool("named-volumes", "Remove unused named volumes, with their data")
                .bool("rollbacks", "Also remove what only a rollback of a service would need")
                .bool("volumes", "Remove unused anonymous volumes");
    }

    static int prune(Invocation invocation) {
        String node = invocation.first();
        var request = PlanPruneRequest.newBuilder().setNode(node).setRollbacks(invocation.is("rollbacks"));
        request.addAllKinds(NodeItems.kinds(invocation::is));
        if (request.getKindsCount() == 0) {
            throw invocation.failure("specify what to remove: --containers, --images, --volumes or --named-volumes");
        }
        var plan = invocation.call(ControlCalls.planPrune(), request.build());
        if (plan.getItemsCount() == 0) {
            invocation.print("Nothing to remove");
            return 0;
        }
        ITEMS.print(
                invocation.console(),
                "",
                plan.getItemsList().stream().map(DiskCommands::row).toList());
        invocation.print("\nReclaimable space: " + SizeText.onDisk(plan.getBytes()));
        if (plan.getMore() > 0) {
            invocation.warn(plan.getMore() + " more items are unused: prune again afterwards");
        }
        if (invocation.is("dry-run")) {
            return 0;
        }
        Prune.confirm(invocation, "node", " these items from " + node + ".");
        var order = PruneNodeRequest.newBuilder().setNode(node).addAllItems(plan.getItemsList());
        var result = invocation.call(ControlCalls.pruneNode(), order.build());
        for (var skipped : result.getSkippedList()) {
            invocation.warn("Skipped " + skipped.getItem().getName() + ": " + skipped.getReason());
        }
        Prune.printSpace(invocation.console(), result.getBytes());
        return result.getSkippedList().stream().anyMatch(PruneNodeResponse.Skipped::getFailed) ? 1 : 0;
    }
}
