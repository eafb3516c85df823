package dev.muster.manager.dashboard;

import dev.muster.api.ControlCalls;
import dev.muster.api.CreateServiceRequest;
import dev.muster.api.Service;
import dev.muster.api.ServiceSpec;
import dev.muster.api.UpdateServiceRequest;
import dev.muster.http.HttpFailure;
import dev.muster.manager.control.gate.Calls;
import dev.muster.manager.control.service.PreparedChange;
import dev.muster.manager.dashboard.Outcome.Done;
import dev.muster.manager.dashboard.Outcome.Html;
import dev.muster.manager.dashboard.form.ServiceForm;
import dev.muster.manager.dashboard.page.JteserviceMistakesGenerated;
import dev.muster.manager.dashboard.page.JteservicePlanGenerated;
import dev.muster.manager.dashboard.view.FormFields;
import dev.muster.manager.dashboard.view.UsedBy;
import dev.muster.manager.dashboard.view.service.ServicePlanView;
import dev.muster.rpc.Recorded;
import dev.muster.rpc.RpcFailure;
import dev.muster.rpc.Rule;
import dev.muster.rpc.UserRole;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** The form that creates or changes a service: first its plan, then exactly that change. One request. */
record ServiceFormActions(Calls calls) {
    /** The field that identifies the plan that the user saw. */
    static final String PLANNED = "planned";

    private static final Set<String> HIDDEN_FIELDS = Set.of("id", "version", PLANNED);

    static void addTo(Actions actions) {
        Rule create = ControlCalls.createService().rule();
        Rule change = ControlCalls.updateService().rule().needing(UserRole.DEPLOYER);
        actions.of(ServiceFormActions::new, "name")
                .add("plan-service", create.recording(Recorded.NOTHING), ServiceFormActions::planNew)
                .add("create-service", create, ServiceFormActions::create);
        actions.of(ServiceFormActions::new, "id")
                .add("plan-change", change.recording(Recorded.NOTHING), ServiceFormActions::planChange)
                .add("change", change, ServiceFormActions::change);
    }

    private Html planNew(Form form) {
        var read = read(form, Optional.empty());
        return plan(form, read, true, () -> creation(read.spec()));
    }

    private Done create(Form form) {
        ServiceSpec spec = valid(read(form, Optional.empty()));
        creation(spec).apply(plan -> isSeen(form, plan));
        String name = spec.getAnnotations().getName();
        return new Done(name + " is created.");
    }

    private Html planChange(Form form) {
        Service before = service(form);
        var read = read(form, Optional.of(before.getSpec()));
        return read.mistakes().isEmpty() && read.spec().equals(before.getSpec())
                ? mistakes(Map.of("", Done.NO_CHANGE.message()))
                : plan(form, read, false, () -> update(form, before, read.spec()));
    }

    private Done change(Form form) {
        Service before = service(form);
        ServiceSpec spec = valid(read(form, Optional.of(before.getSpec())));
        if (spec.equals(before.getSpec())) {
            return Done.NO_CHANGE;
        }
        update(form, before, spec).apply(plan -> isSeen(form, plan));
        return new Done(UsedBy.name(before) + " is changed.");
    }

    /** The service, if its spec is still the one that the form showed. */
    private Service service(Form form) {
        Service service = new ServiceActions(calls).service(form.text("id"));
        form.requireUnchanged(service.getSpecChangedAfter());
        return service;
    }

    private ServiceForm.Result read(Form form, Optional<ServiceSpec> stored) {
        Map<String, String> names = new HashMap<>();
        stored.ifPresent(spec -> spec.getTask()
                .getNetworksList()
                .forEach(network ->
                        names.put(network.getTarget(), new ObjectActions(calls).networkName(network.getTarget()))));
        return new ServiceForm(stored, id -> names.getOrDefault(id, id))
                .read(form.without(name -> HIDDEN_FIELDS.contains(name) || !form.has(name))
                        .fields());
    }

    private static ServiceSpec valid(ServiceForm.Result read) {
        read.mistakes().entrySet().stream().findFirst().ifPresent(mistake -> {
            throw new HttpFailure(400, mistake.getKey() + ": " + mistake.getValue());
        });
        return read.spec();
    }

    private PreparedChange creation(ServiceSpec spec) {
        return calls.prepare(CreateServiceRequest.newBuilder()
                .setSpec(spec)
                .setResolveImage(true)
                .build());
    }

    private PreparedChange update(Form form, Service before, ServiceSpec spec) {
        String image = before.getSpec().getTask().getContainer().getImage();
        return calls.prepare(UpdateServiceRequest.newBuilder()
                .setId(before.getId())
                .setVersion(form.number("version"))
                .setSpec(spec)
                .setResolveImage(!spec.getTask().getContainer().getImage().equals(image))
                .build());
    }

    private static Html plan(Form form, ServiceForm.Result read, boolean creates, Supplier<PreparedChange> change) {
        if (!read.mistakes().isEmpty()) {
            return mistakes(read.mistakes());
        }
        PreparedChange.Plan plan;
        try {
            plan = change.get().plan();
        } catch (RpcFailure refusal) {
            return mistakes(Map.of(read.fieldIn(refusal.text()).orElse(""), refusal.text()));
        }
        return html(ServicePlanView.of(plan, read, creates, planned(form, plan)));
    }

    static Map<String, String> planned(Form form, PreparedChange.Plan plan) {
        return FormFields.with(form.without(name -> !form.has(name)).fields(), PLANNED, id(form, plan));
    }

    static Html html(ServicePlanView view) {
        return new Html(Pages.write(out -> JteservicePlanGenerated.render(out, null, view)));
    }

    /** @param texts by the name of a field or a row; the empty name stands for the whole form */
    private static Html mistakes(Map<String, String> texts) {
        return new Html(Pages.write(out -> JteserviceMistakesGenerated.render(out, null, texts)));
    }

    static boolean isSeen(Form form, PreparedChange.Plan plan) {
        return form.text(PLANNED).equals(id(form, plan));
    }

    private static String id(Form form, PreparedChange.Plan plan) {
        return Hashes.of(form.without(PLANNED::equals).fingerprint()
                + plan.resolved()
                + plan.dependents()
                + plan.tasks().getCanaries());
    }
}
