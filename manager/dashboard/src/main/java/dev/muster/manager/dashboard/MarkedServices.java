package dev.muster.manager.dashboard;

import dev.muster.api.ControlCalls;
import dev.muster.api.GetServiceRequest;
import dev.muster.api.RemoveServiceRequest;
import dev.muster.api.Service;
import dev.muster.api.ServiceSpec;
import dev.muster.api.UpdateServiceRequest;
import dev.muster.http.HttpFailure;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.dashboard.Outcome.Done;
import dev.muster.manager.gate.Calls;
import dev.muster.rpc.Rule;
import java.util.ArrayList;
import java.util.List;

/**
 * Actions on several selected services. Each service is handled separately, and the response names those that were
 * refused. Any thread.
 */
final class MarkedServices {
    private static final int MAX = 200;

    private final Calls calls;

    MarkedServices(Calls calls) {
        this.calls = calls;
    }

    static void addTo(Actions actions) {
        actions.of(MarkedServices::new, "services")
                .add(
                        "restart-services",
                        ControlCalls.updateService().rule().objectIn(Rule.Place.BODY_LIST, "services"),
                        MarkedServices::restart)
                .add(
                        "remove-services",
                        ControlCalls.removeService().rule().objectIn(Rule.Place.BODY_LIST, "services"),
                        MarkedServices::remove);
    }

    /** A service as it was shown. */
    private record Marked(String id, long version) {
        static List<Marked> of(Form form) {
            List<Marked> all = new ArrayList<>();
            for (String one : form.text("services").strip().split("\\s+", -1)) {
                if (!one.matches("[^:]+:[0-9]{1,18}")) {
                    throw new HttpFailure(400, "No service is marked.");
                }
                int colon = one.lastIndexOf(':');
                all.add(new Marked(one.substring(0, colon), Long.parseLong(one.substring(colon + 1))));
            }
            if (all.size() > MAX) {
                throw new HttpFailure(400, "Not more than " + MAX + " services at the same time.");
            }
            return all;
        }
    }

    /** Applies the action to one service, and returns the service's name. */
    @FunctionalInterface
    private interface Action {
        String to(Marked service);
    }

    private Done restart(Form form) {
        return each(form, " being restarted.", marked -> {
            Service service = service(marked);
            ServiceSpec.Builder spec = service.getSpec().toBuilder();
            spec.getTaskBuilder().setForceUpdate(spec.getTask().getForceUpdate() + 1);
            calls.call(
                    ControlCalls.updateService(),
                    UpdateServiceRequest.newBuilder()
                            .setId(marked.id())
                            .setVersion(marked.version())
                            .setSpec(spec)
                            .build());
            return name(service);
        });
    }

    private Done remove(Form form) {
        int marked = Marked.of(form).size();
        form.confirms(marked + (marked == 1 ? " service" : " services"));
        return each(form, " removed.", one -> {
            Service service = service(one);
            calls.call(
                    ControlCalls.removeService(),
                    RemoveServiceRequest.newBuilder().setId(one.id()).build());
            return name(service);
        });
    }

    private Done each(Form form, String done, Action action) {
        List<String> names = new ArrayList<>();
        List<String> refused = new ArrayList<>();
        for (Marked marked : Marked.of(form)) {
            try {
                names.add(action.to(marked));
            } catch (ControlFailure failure) {
                refused.add(
                        failure.text().equals("update out of sequence")
                                ? "one has changed since you marked it"
                                : failure.text());
            }
        }
        String problems = refused.isEmpty() ? "" : " Refused: " + String.join("; ", refused) + ".";
        if (names.isEmpty()) {
            throw new HttpFailure(409, "Nothing was done." + problems);
        }
        return new Done(String.join(", ", names) + (names.size() == 1 ? " is" : " are") + done + problems);
    }

    private Service service(Marked marked) {
        return calls.call(
                        ControlCalls.getService(),
                        GetServiceRequest.newBuilder().setId(marked.id()).build())
                .getService();
    }

    private static String name(Service service) {
        return service.getSpec().getAnnotations().getName();
    }
}
