package dev.muster.manager.dashboard;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.muster.api.NodeItem;
import dev.muster.api.PlanPruneRequest;
import dev.muster.api.PruneNodeRequest;
import dev.muster.api.call.ControlCalls;
import dev.muster.api.node.NodeItems;
import dev.muster.http.HttpFailure;
import dev.muster.manager.control.gate.Calls;
import dev.muster.manager.dashboard.Outcome.Html;
import dev.muster.manager.dashboard.page.JtenodePruneGenerated;
import dev.muster.manager.dashboard.page.JtenodePrunedGenerated;
import dev.muster.manager.dashboard.view.Nodes;
import dev.muster.manager.dashboard.view.node.PruneView;
import java.util.Base64;
import java.util.List;
import java.util.Map;

/** The clean-up of a node. The preview's form has the items in it, so that nothing else can be removed. One request. */
record PruneActions(Calls calls) {
    private static final List<String> OPTIONS =
            List.of("containers", "images", "volumes", "named-volumes", "rollbacks");

    static void addTo(Actions actions) {
        actions.of(PruneActions::new, "id")
                .add("plan-prune", ControlCalls.planPrune().rule(), PruneActions::plan)
                .add("prune-node", ControlCalls.pruneNode().rule(), PruneActions::prune);
    }

    private String host(Form form) {
        return Nodes.name(new NodeActions(calls).node(form.text("id")));
    }

    private Html plan(Form form) {
        var request = PlanPruneRequest.newBuilder()
                .setNode(form.text("id"))
                .addAllKinds(NodeItems.kinds(form::has))
                .setRollbacks(form.has("rollbacks"));
        if (request.getKindsCount() == 0) {
            throw new HttpFailure(400, "Choose what to remove.");
        }
        var plan = calls.call(ControlCalls.planPrune(), request.build());
        var order =
                PruneNodeRequest.newBuilder().addAllItems(plan.getItemsList()).build();
        var fields = Map.of("id", form.text("id"), "items", Base64.getEncoder().encodeToString(order.toByteArray()));
        var command = new StringBuilder("muster node prune");
        OPTIONS.stream()
                .filter(form::has)
                .forEach(option -> command.append(" --").append(option));
        command.append(' ').append(form.text("reference"));
        var view = PruneView.of(host(form), plan);
        return Html.of(
                out -> JtenodePruneGenerated.render(out, null, view, fields, command.toString(), losesData(order)));
    }

    private static boolean losesData(PruneNodeRequest order) {
        return order.getItemsList().stream().anyMatch(item -> item.getKind() == NodeItem.Kind.NAMED_VOLUME);
    }

    private Html prune(Form form) {
        PruneNodeRequest order;
        try {
            order = PruneNodeRequest.newBuilder()
                    .mergeFrom(Base64.getDecoder().decode(form.text("items")))
                    .setNode(form.text("id"))
                    .build();
        } catch (InvalidProtocolBufferException | IllegalArgumentException _) {
            throw new HttpFailure(400, "the items do not come from a preview");
        }
        String host = host(form);
        if (losesData(order)) {
            form.requireConfirmation(host);
        }
        var view = PruneView.of(host, calls.call(ControlCalls.pruneNode(), order));
        return Html.of(out -> JtenodePrunedGenerated.render(out, null, view));
    }
}
