package dev.muster.manager.dashboard;

import dev.muster.api.Availability;
import dev.muster.api.GetNodeRequest;
import dev.muster.api.Node;
import dev.muster.api.NodeRole;
import dev.muster.api.NodeSpec;
import dev.muster.api.RemoveNodeRequest;
import dev.muster.api.UpdateNodeRequest;
import dev.muster.api.call.ControlCalls;
import dev.muster.http.HttpFailure;
import dev.muster.manager.control.gate.Calls;
import dev.muster.manager.dashboard.Outcome.Done;
import dev.muster.manager.dashboard.view.FormFields;
import dev.muster.manager.dashboard.view.Nodes;
import dev.muster.manager.dashboard.view.node.NodeSettings;

/** Actions on nodes. One request. */
record NodeActions(Calls calls) {

    static void addTo(Actions actions) {
        actions.of(NodeActions::new, "id")
                .add("availability", ControlCalls.updateNode().rule(), NodeActions::availability)
                .add("node-label", ControlCalls.updateNode().rule(), NodeActions::label)
                .add("node-setting", ControlCalls.updateNode().rule(), NodeActions::setting)
                .add("node-unlabel", ControlCalls.updateNode().rule(), NodeActions::unlabel)
                .add("node-role", ControlCalls.updateNode().rule(), NodeActions::role)
                .add("remove-node", ControlCalls.removeNode().rule(), NodeActions::remove);
    }

    private Node node(Form form) {
        return node(form.text("id"));
    }

    Node node(String id) {
        var request = GetNodeRequest.newBuilder().setId(id);
        return calls.call(ControlCalls.getNode(), request.build()).getNode();
    }

    private Node update(Form form, NodeSpec.Builder spec) {
        return calls.call(
                        ControlCalls.updateNode(),
                        UpdateNodeRequest.newBuilder()
                                .setId(form.text("id"))
                                .setVersion(form.number("version"))
                                .setSpec(spec)
                                .build())
                .getNode();
    }

    private static Done undoable(String message, Node node, String action, String field, String former) {
        var fields = FormFields.with(FormFields.of(node.getId(), node.getMeta()), field, former);
        return new Done(message, "Undo", "/do/" + action, fields);
    }

    private Done availability(Form form) {
        Node before = node(form);
        Availability wanted = switch (form.text("availability")) {
            case "active" -> Availability.AVAILABILITY_ACTIVE;
            case "pause" -> Availability.AVAILABILITY_PAUSE;
            case "drain" -> Availability.AVAILABILITY_DRAIN;
            default -> throw new HttpFailure(400, "availability must be active, pause or drain");
        };
        Node after = update(form, before.getSpec().toBuilder().setAvailability(wanted));
        String does = switch (wanted) {
            case AVAILABILITY_DRAIN -> " is being drained.";
            case AVAILABILITY_PAUSE -> " gets no new tasks.";
            default -> " gets tasks again.";
        };
        return undoable(Nodes.name(after) + does, after, "availability", "availability", Nodes.availability(before));
    }

    /** {@code KEY=VALUE}, or a key alone, as {@code --label-add} takes it. */
    private Done label(Form form) {
        String[] parts = form.text("label").strip().split("=", 2);
        String value = parts.length > 1 ? parts[1] : "";
        Node before = node(form);
        boolean there = before.getSpec().getAnnotations().containsLabels(parts[0]);
        String former = before.getSpec().getAnnotations().getLabelsOrDefault(parts[0], "");
        NodeSpec.Builder spec = before.getSpec().toBuilder();
        spec.getAnnotationsBuilder().putLabels(parts[0], value);
        Node after = update(form, spec);
        String message = Nodes.name(after) + " has the label " + parts[0] + "=" + value + ".";
        return there
                ? undoable(message, after, "node-label", "label", parts[0] + "=" + former)
                : undoable(message, after, "node-unlabel", "key", parts[0]);
    }

    /** A declared label. Its value is stored even if it is the default, since it overrides the daemon's label. */
    private Done setting(Form form) {
        return NodeSettings.of(node(form)).stream()
                .filter(input ->
                        form.has(input.name()) && !form.text(input.name()).equals(input.value()))
                .findFirst()
                .map(input -> label(new Form(
                        FormFields.with(form.fields(), "label", input.name() + "=" + form.text(input.name())))))
                .orElse(Done.NO_CHANGE);
    }

    private Done unlabel(Form form) {
        String key = form.text("key");
        Node before = node(form);
        String former = before.getSpec().getAnnotations().getLabelsOrDefault(key, "");
        NodeSpec.Builder spec = before.getSpec().toBuilder();
        spec.getAnnotationsBuilder().removeLabels(key);
        Node after = update(form, spec);
        return undoable(
                Nodes.name(after) + " no longer has the label " + key + ".",
                after,
                "node-label",
                "label",
                key + "=" + former);
    }

    private Done role(Form form) {
        NodeRole wanted = switch (form.text("role")) {
            case "manager" -> NodeRole.ROLE_MANAGER;
            case "worker" -> NodeRole.ROLE_WORKER;
            default -> throw new HttpFailure(400, "role must be manager or worker");
        };
        Node after = update(form, node(form).getSpec().toBuilder().setRole(wanted));
        boolean manager = wanted == NodeRole.ROLE_MANAGER;
        return undoable(
                Nodes.name(after)
                        + (manager ? " becomes a manager." : " becomes a worker. Its containers keep running."),
                after,
                "node-role",
                "role",
                manager ? "worker" : "manager");
    }

    private Done remove(Form form) {
        Node node = node(form);
        form.requireConfirmation(Nodes.name(node));
        form.requireUnchanged(node.getSpecChangedAfter());
        calls.call(
                ControlCalls.removeNode(),
                RemoveNodeRequest.newBuilder()
                        .setId(node.getId())
                        .setForce(form.has("force"))
                        .build());
        return new Done(Nodes.name(node) + " is removed from the cluster.").thenGoTo("/nodes");
    }
}
