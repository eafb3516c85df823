package dev.muster.manager.dashboard;

import dev.muster.api.Consequence;
import dev.muster.api.ConsequenceLists;
import dev.muster.api.Names;
import dev.muster.api.RemoveServiceRequest;
import dev.muster.api.Service;
import dev.muster.api.UpdateServiceRequest;
import dev.muster.api.call.ControlCalls;
import dev.muster.http.HttpFailure;
import dev.muster.manager.consequence.Consequences;
import dev.muster.manager.control.gate.Calls;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.control.request.VersionCheck;
import dev.muster.manager.dashboard.Outcome.Done;
import dev.muster.manager.text.Words;
import dev.muster.rpc.Recorded;
import dev.muster.rpc.Rule;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * Actions on several selected services. Each service is handled separately, and the response names those that were
 * refused. Any thread.
 */
record MarkedServices(Calls calls) {
    private static final int MAX = 200;

    static void addTo(Actions actions) {
        actions.of(MarkedServices::new, "services")
                .add("restart-services", forEach(ControlCalls.updateService().rule()), MarkedServices::restart)
                .add("stop-services", forEach(ControlCalls.stopService().rule()), MarkedServices::stop)
                .add("start-services", forEach(ControlCalls.startService().rule()), MarkedServices::start)
                .add("remove-services", forEach(ControlCalls.removeService().rule()), MarkedServices::remove);
        addPlan(actions, "restart", ControlCalls.updateService().rule(), Consequences::ofRestart);
        addPlan(actions, "stop", ControlCalls.stopService().rule(), Consequences::ofStop);
        addPlan(actions, "start", ControlCalls.startService().rule(), Consequences::ofStart);
        addPlan(actions, "remove", ControlCalls.removeService().rule(), Consequences::ofRemoval);
    }

    private static void addPlan(Actions actions, String verb, Rule rule, Consequences.OfServices change) {
        actions.of(calls -> calls, "services")
                .add(
                        "plan-" + verb + "-services",
                        forEach(rule).recording(Recorded.NOTHING),
                        (calls, form) -> ServiceActions.list(calls.preview(
                                Marked.of(form).stream().map(Marked::id).toList(), change)));
    }

    private static Rule forEach(Rule rule) {
        return rule.objectIn(Rule.Place.BODY_LIST, "services");
    }

    /** A service as it was shown. */
    private record Marked(String id, long version) {
        Service unchanged(Service service) {
            VersionCheck.require(version, service.getMeta(), service.getSpecChangedAfter());
            return service;
        }

        static List<Marked> of(Form form) {
            List<Marked> all = new ArrayList<>();
            for (String one : form.text("services").strip().split("\\s+", -1)) {
                if (!one.matches("[^:]+:[0-9]{1,18}")) {
                    throw new HttpFailure(400, "No service is selected.");
                }
                int colon = one.lastIndexOf(':');
                all.add(new Marked(one.substring(0, colon), Long.parseLong(one.substring(colon + 1))));
            }
            if (all.size() > MAX) {
                throw new HttpFailure(400, "Select at most " + MAX + " services at a time.");
            }
            return all;
        }
    }

    private Done restart(Form form) {
        return each(form, " being restarted.", (marked, service) -> {
            var request = UpdateServiceRequest.newBuilder()
                    .setId(marked.id())
                    .setVersion(marked.version())
                    .addAllAccepted(form.accepted())
                    .setSpec(ServiceActions.restarted(service));
            calls.call(ControlCalls.updateService(), request.build());
        });
    }

    private Done stop(Form form) {
        return each(
                form,
                " being stopped.",
                (marked, service) -> new ServiceActions(calls).stop(marked.unchanged(service)));
    }

    private Done start(Form form) {
        return each(
                form,
                " being started.",
                (marked, service) -> new ServiceActions(calls).start(form, marked.unchanged(service)));
    }

    private Done remove(Form form) {
        form.requireConfirmation(Words.count(Marked.of(form).size(), "service", "services"));
        boolean shown = form.has("shown");
        var losses = new ArrayList<String>();
        var done = each(form, " removed.", (one, _) -> {
            var request = RemoveServiceRequest.newBuilder().setId(one.id()).setShowsConsequences(shown);
            var all = calls.call(ControlCalls.removeService(), request.build()).getConsequencesList();
            losses.addAll(ConsequenceLists.lossTexts(ConsequenceLists.without(Consequence.Type.SERVICE_REMOVED, all)));
        });
        return shown ? done : done.withWarnings(losses);
    }

    private Done each(Form form, String done, BiConsumer<Marked, Service> action) {
        List<String> names = new ArrayList<>();
        List<String> refused = new ArrayList<>();
        for (Marked marked : Marked.of(form)) {
            try {
                Service service = new ServiceActions(calls).service(marked.id());
                action.accept(marked, service);
                names.add(Names.of(service));
            } catch (ControlFailure failure) {
                refused.add(failure.isVersionConflict() ? "one has changed since you selected it" : failure.text());
            }
        }
        String problems = refused.isEmpty() ? "" : " Refused: " + String.join("; ", refused) + ".";
        if (names.isEmpty()) {
            throw new HttpFailure(409, "Nothing was done." + problems);
        }
        return new Done(String.join(", ", names) + (names.size() == 1 ? " is" : " are") + done + problems);
    }
}
