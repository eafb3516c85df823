package dev.muster.manager.dashboard;

import dev.muster.api.ControlCalls;
import dev.muster.api.ListServicesRequest;
import dev.muster.api.RemoveStackRequest;
import dev.muster.manager.dashboard.Outcome.Done;
import dev.muster.manager.dashboard.Outcome.Html;
import dev.muster.manager.dashboard.page.JteplanGenerated;
import dev.muster.manager.dashboard.page.JtestackInputsGenerated;
import dev.muster.manager.dashboard.view.Stacks;
import dev.muster.manager.gate.Calls;
import dev.muster.rpc.Recorded;

/** Actions on stacks. One request. */
record StackActions(Calls calls) {

    static void addTo(Actions actions) {
        actions.of(StackActions::new, "stack")
                .add("preview", ControlCalls.applyStack().rule().recording(Recorded.NOTHING), StackActions::preview)
                .add("deploy", ControlCalls.applyStack().rule(), StackActions::deploy)
                .add("remove-stack", ControlCalls.removeStack().rule(), StackActions::remove);
    }

    private Html preview(Form form) {
        Deployment.Preview preview = new Deployment(calls).preview(form);
        return new Html(Pages.write(out -> {
            JteplanGenerated.render(out, null, preview.plan());
            JtestackInputsGenerated.render(out, null, preview.inputs());
        }));
    }

    private Done deploy(Form form) {
        return new Done(new Deployment(calls).deploy(form));
    }

    Done remove(Form form) {
        String stack = form.text("stack");
        form.requireConfirmation(stack);
        boolean unseen = form.has("services")
                && calls
                        .call(ControlCalls.listServices(), ListServicesRequest.getDefaultInstance())
                        .getServicesList()
                        .stream()
                        .filter(service ->
                                Stacks.of(service.getSpec().getAnnotations()).equals(stack))
                        .anyMatch(service -> !form.text("services").contains(service.getId()));
        if (unseen) {
            throw Form.changed();
        }
        int removed = calls.call(
                        ControlCalls.removeStack(),
                        RemoveStackRequest.newBuilder().setNamespace(stack).build())
                .getActionsCount();
        return new Done(stack + " is removed: " + removed + (removed == 1 ? " object." : " objects."))
                .thenGoTo("/stacks");
    }
}
