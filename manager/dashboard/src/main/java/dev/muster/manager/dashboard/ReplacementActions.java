package dev.muster.manager.dashboard;

import static dev.muster.manager.dashboard.ServiceFormActions.html;
import static dev.muster.manager.dashboard.ServiceFormActions.planned;

import dev.muster.api.Names;
import dev.muster.api.Service;
import dev.muster.api.UpdateServiceRequest;
import dev.muster.api.call.ControlCalls;
import dev.muster.manager.control.gate.Calls;
import dev.muster.manager.control.service.PreparedChange;
import dev.muster.manager.dashboard.Outcome.Done;
import dev.muster.manager.dashboard.Outcome.Html;
import dev.muster.manager.dashboard.view.service.ServicePlanView;
import dev.muster.rpc.Recorded;
import dev.muster.rpc.Rule;
import java.util.LinkedHashMap;

/** Restarts and rollbacks of a service: first the plan, then exactly that change. One request. */
record ReplacementActions(Calls calls) {
    static void addTo(Actions actions) {
        Rule update = ControlCalls.updateService().rule();
        actions.of(ReplacementActions::new, "id")
                .add("plan-restart", update.recording(Recorded.NOTHING), ReplacementActions::planRestart)
                .add("restart", update, ReplacementActions::restart)
                .add("plan-rollback", update.recording(Recorded.NOTHING), ReplacementActions::planRollback)
                .add("rollback", update, ReplacementActions::rollBack);
    }

    private Html planRestart(Form form) {
        Service service = service(form);
        var plan = restartOf(form, service).plan();
        return html(ServicePlanView.ofRestart(plan, service, planned(form, plan)));
    }

    private Done restart(Form form) {
        Service service = service(form);
        apply(form, restartOf(form, service));
        return new Done("The tasks of " + Names.of(service) + " are being replaced.");
    }

    private Html planRollback(Form form) {
        Service service = service(form);
        var shown = RollbackPlan.of(current -> rollbackOf(form, current).plan());
        var fields = new LinkedHashMap<>(planned(form, shown.plan()));
        fields.put(RollbackPlan.CURRENT, Boolean.toString(shown.current()));
        return html(ServicePlanView.ofRollback(
                shown.plan(), service, revision(form), form.has("retry"), shown.current(), fields));
    }

    private Done rollBack(Form form) {
        Service service = service(form);
        apply(form.without(RollbackPlan.CURRENT::equals), rollbackOf(form, RollbackPlan.isCurrent(form)));
        if (form.has("retry")) {
            return new Done(Names.of(service) + " tries revision " + revision(form) + " again.");
        }
        return new Done(Names.of(service) + " rolls back to "
                + (revision(form) == 0 ? "its previous settings." : "revision " + revision(form) + "."));
    }

    private Service service(Form form) {
        return new ServiceActions(calls).service(form.text("id"));
    }

    private PreparedChange restartOf(Form form, Service service) {
        return calls.prepare(
                request(form).setSpec(ServiceActions.restarted(service)).build());
    }

    private PreparedChange rollbackOf(Form form, boolean current) {
        return calls.prepare(request(form)
                .setRollback(true)
                .setToRevision(revision(form))
                .setCurrentContent(current)
                .build());
    }

    private static UpdateServiceRequest.Builder request(Form form) {
        return UpdateServiceRequest.newBuilder()
                .setId(form.text("id"))
                .setVersion(form.number("version"))
                .addAllAccepted(form.accepted())
                .setShowsConsequences(form.has(ServiceFormActions.PLANNED));
    }

    /** 0 for the previous spec. */
    private static long revision(Form form) {
        return form.has("revision") ? form.number("revision") : 0;
    }

    /** "Undo" and the list of services show no plan. */
    private static void apply(Form form, PreparedChange change) {
        change.apply(plan -> !form.has(ServiceFormActions.PLANNED) || ServiceFormActions.isSeen(form, plan));
    }
}
