package dev.muster.manager.dashboard;

import dev.muster.api.GetStackKeyRequest;
import dev.muster.api.ListServicesRequest;
import dev.muster.api.RemoveStackRequest;
import dev.muster.api.RollBackStackRequest;
import dev.muster.api.StackHistoryRequest;
import dev.muster.api.call.ControlCalls;
import dev.muster.api.call.ReleaseCalls;
import dev.muster.api.call.StackKeyCalls;
import dev.muster.manager.control.gate.Calls;
import dev.muster.manager.dashboard.Outcome.Done;
import dev.muster.manager.dashboard.Outcome.Html;
import dev.muster.manager.dashboard.page.JteplanGenerated;
import dev.muster.manager.dashboard.page.JtestackInputsGenerated;
import dev.muster.manager.dashboard.page.JtestackKeyGenerated;
import dev.muster.manager.dashboard.page.JtestackRollbackGenerated;
import dev.muster.manager.dashboard.view.deploy.PlanView;
import dev.muster.manager.state.query.StackDeploys;
import dev.muster.manager.text.Words;
import dev.muster.rpc.Recorded;
import java.util.List;

/** Actions on stacks. One request. */
record StackActions(Calls calls) {

    static void addTo(Actions actions) {
        actions.of(StackActions::new, "stack")
                .add("preview", ControlCalls.applyStack().rule().recording(Recorded.NOTHING), StackActions::preview)
                .add("deploy", ControlCalls.applyStack().rule(), StackActions::deploy)
                .add("show-stack-key", StackKeyCalls.get().rule(), StackActions::key)
                .add(
                        "plan-stack-rollback",
                        ReleaseCalls.rollBackStack().rule().recording(Recorded.NOTHING),
                        StackActions::planRollback)
                .add("roll-back-stack", ReleaseCalls.rollBackStack().rule(), StackActions::rollBack)
                .add("remove-stack", ControlCalls.removeStack().rule(), StackActions::remove);
    }

    private Html preview(Form form) {
        Deployment.Preview preview = new Deployment(calls).preview(form);
        return Html.of(out -> {
            JteplanGenerated.render(out, null, preview.plan(), preview.keeping());
            JtestackInputsGenerated.render(out, null, preview.inputs(), preview.secrets());
        });
    }

    private Done deploy(Form form) {
        return new Done(new Deployment(calls).deploy(form));
    }

    private Html key(Form form) {
        String stack = form.text("stack").strip();
        var key = calls.call(
                StackKeyCalls.get(),
                GetStackKeyRequest.newBuilder().setName(stack).build());
        return Html.of(out -> JtestackKeyGenerated.render(out, null, stack, key));
    }

    private static RollBackStackRequest.Builder rollback(Form form) {
        return RollBackStackRequest.newBuilder()
                .setName(form.text("stack"))
                .setTo(form.number("to"))
                .setShowsConsequences(true)
                .addAllAccepted(form.accepted());
    }

    private Html planRollback(Form form) {
        var attempt = RollbackPlan.of(current -> calls.call(
                ReleaseCalls.rollBackStack(),
                rollback(form).setDryRun(true).setCurrentContent(current).build()));
        var shown = attempt.plan();
        var plan = PlanView.of(
                shown.getPlan(), List.of(), List.of(), shown.getPlan().getPlanId());
        var history = calls.call(
                ReleaseCalls.stackHistory(),
                StackHistoryRequest.newBuilder().setName(form.text("stack")).build());
        return Html.of(out -> JtestackRollbackGenerated.render(
                out, null, form.text("stack"), shown.getTo(), attempt.current(), plan, history.getDeploysList()));
    }

    private Done rollBack(Form form) {
        var done = calls.call(
                ReleaseCalls.rollBackStack(),
                rollback(form)
                        .setPlanId(form.text("plan"))
                        .setCurrentContent(RollbackPlan.isCurrent(form))
                        .build());
        return new Done(form.text("stack") + " rolls back to deploy " + done.getTo() + ".");
    }

    Done remove(Form form) {
        String stack = form.text("stack");
        form.requireConfirmation(stack);
        boolean unseen = form.has("services")
                && calls
                        .call(ControlCalls.listServices(), ListServicesRequest.getDefaultInstance())
                        .getServicesList()
                        .stream()
                        .filter(service -> StackDeploys.stackOf(service).equals(stack))
                        .anyMatch(service -> !form.text("services").contains(service.getId()));
        if (unseen) {
            throw Form.changed();
        }
        var removed = calls.call(
                ControlCalls.removeStack(),
                RemoveStackRequest.newBuilder()
                        .setNamespace(stack)
                        .setShowsConsequences(form.has("services"))
                        .build());
        return new Done((stack + " is removed: " + Words.count(removed.getActionsCount(), "object. ", "objects. ")
                                + removed.getKept())
                        .strip())
                .thenGoTo("/stacks");
    }
}
