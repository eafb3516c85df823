package dev.muster.manager.dashboard;

import dev.muster.api.CreateServiceRequest;
import dev.muster.api.Names;
import dev.muster.api.Service;
import dev.muster.api.ServiceSpec;
import dev.muster.api.UpdateServiceRequest;
import dev.muster.api.call.ControlCalls;
import dev.muster.http.HttpFailure;
import dev.muster.manager.control.gate.Calls;
import dev.muster.manager.control.service.PreparedChange;
import dev.muster.manager.dashboard.Outcome.Done;
import dev.muster.manager.dashboard.Outcome.Html;
import dev.muster.manager.dashboard.form.ServiceForm;
import dev.muster.manager.dashboard.page.JteformAdviceGenerated;
import dev.muster.manager.dashboard.page.JteformMistakesGenerated;
import dev.muster.manager.dashboard.page.JteformPlanGenerated;
import dev.muster.manager.dashboard.page.JteservicePlanGenerated;
import dev.muster.manager.dashboard.view.FormFields;
import dev.muster.manager.dashboard.view.service.FormPlanView;
import dev.muster.manager.dashboard.view.service.ServicePlanView;
import dev.muster.manager.text.Words;
import dev.muster.rpc.Recorded;
import dev.muster.rpc.RpcFailure;
import dev.muster.rpc.Rule;
import dev.muster.rpc.UserRole;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;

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
                .add("change", change, ServiceFormActions::change)
                .add("image", change, ServiceFormActions::changeImage);
    }

    private Html planNew(Form form) {
        var read = new ServiceForm(Optional.empty(), id -> id).read(typed(form));
        return plan(form, read, id -> id, "/do/create-service", _ -> calls.preview(creation(form, read.spec())));
    }

    private Done create(Form form) {
        ServiceSpec spec = valid(new ServiceForm(Optional.empty(), id -> id).read(typed(form)))
                .spec();
        calls.prepare(creation(form, spec)).apply(plan -> isSeen(form, plan));
        return new Done(Names.of(spec) + " is created.");
    }

    private Html planChange(Form form) {
        Service before = service(form);
        var names = networkNames(before);
        var read = new ServiceForm(Optional.of(before.getSpec()), names).read(typed(form));
        return plan(form, read, names, "/do/change", file -> calls.preview(update(form, before, read, file)));
    }

    private Done change(Form form) {
        Service before = service(form);
        var read = valid(new ServiceForm(Optional.of(before.getSpec()), networkNames(before)).read(typed(form)));
        if (read.changesNothing()) {
            return Done.NO_CHANGE;
        }
        var file = file(read, networkNames(before));
        calls.prepare(update(form, before, read, file))
                .apply(plan -> form.text(PLANNED).equals(id(form, plan) + file.id()));
        return file.save(new Done(Names.of(before) + " is changed."));
    }

    /** The form's field for the image, without a plan. The same name is looked up again. */
    private Done changeImage(Form form) {
        Service before = new ServiceActions(calls).service(form.text("id"));
        String image = form.text("image").strip();
        var read = valid(new ServiceForm(Optional.of(before.getSpec()), id -> id)
                .read(Map.of("image", image, ServiceForm.NEWEST_IMAGE, "true")));
        var file = file(read, networkNames(before));
        var answer = calls.call(ControlCalls.updateService(), update(form, before, read, file));
        var after = answer.getService();
        String name = Names.of(after);
        return file.save((after.getRevision() == before.getRevision()
                        ? new Done(name + " already has this image.")
                        : new Done(
                                name + " is being updated to " + image + ".",
                                "Undo",
                                "/do/rollback",
                                FormFields.of(after.getId(), after.getMeta())))
                .withWarnings(answer.getWarningsList()));
    }

    private StackFileChange file(ServiceForm.Result read, UnaryOperator<String> networkNames) {
        return new StackFileChange(
                calls, List.of(new StackFileChange.Update(read.before(), read.spec())), networkNames);
    }

    /** The service, if its spec is still the one that the form showed. */
    private Service service(Form form) {
        Service service = new ServiceActions(calls).service(form.text("id"));
        form.requireUnchanged(service.getSpecChangedAfter());
        return service;
    }

    private UnaryOperator<String> networkNames(Service service) {
        return networkNames(calls, List.of(service.getSpec()));
    }

    static UnaryOperator<String> networkNames(Calls calls, List<ServiceSpec> services) {
        Map<String, String> names = new HashMap<>();
        for (var spec : services) {
            for (var network : spec.getTask().getNetworksList()) {
                names.computeIfAbsent(network.getTarget(), new ObjectActions(calls)::networkName);
            }
        }
        return id -> names.getOrDefault(id, id);
    }

    private static Map<String, String> typed(Form form) {
        return form.without(name -> HIDDEN_FIELDS.contains(name) || !form.has(name))
                .fields();
    }

    static ServiceForm.Result valid(ServiceForm.Result read) {
        read.mistakes().entrySet().stream().findFirst().ifPresent(mistake -> {
            throw new HttpFailure(400, mistake.getKey() + ": " + mistake.getValue());
        });
        return read;
    }

    private static CreateServiceRequest creation(Form form, ServiceSpec spec) {
        return CreateServiceRequest.newBuilder()
                .setShowsConsequences(true)
                .addAllAccepted(form.accepted())
                .setSpec(spec)
                .setResolveImage(true)
                .build();
    }

    private static UpdateServiceRequest update(
            Form form, Service before, ServiceForm.Result read, StackFileChange file) {
        String image = before.getSpec().getTask().getContainer().getImage();
        return UpdateServiceRequest.newBuilder()
                .setId(before.getId())
                .setVersion(form.number("version"))
                .setShowsConsequences(true)
                .addAllAccepted(form.accepted())
                .setSpec(file.spec(read.before(), read.spec()))
                .setResolveImage(read.looksUp()
                        || !read.spec().getTask().getContainer().getImage().equals(image))
                .build();
    }

    private Html plan(
            Form form,
            ServiceForm.Result read,
            UnaryOperator<String> networkNames,
            String path,
            Function<StackFileChange, PreparedChange.Plan> preview) {
        if (!read.mistakes().isEmpty()) {
            return mistakes(read.mistakes());
        }
        if (read.changesNothing()) {
            return nothing(Done.NO_CHANGE.message());
        }
        var file = file(read, networkNames);
        PreparedChange.Plan plan;
        try {
            plan = preview.apply(file);
        } catch (RpcFailure refusal) {
            return refused(read, refusal);
        }
        if (read.looksUp() && plan.changes().isEmpty()) {
            return nothing(Done.NO_CHANGE.message() + " No other image was found for the tag. "
                    + String.join(
                            " ", plan.warnings().stream().map(Words::sentence).toList()));
        }
        var fields = FormFields.with(planned(form, plan), PLANNED, id(form, plan) + file.id());
        var save = new FormPlanView.Save(path, fields, "/services/" + Names.of(read.spec()));
        return html(FormPlanView.of(
                read.changes(),
                plan.consequences(),
                List.of(new FormPlanView.Planned(read, plan)),
                networkNames,
                file.shown(),
                save));
    }

    static Html refused(ServiceForm.Result read, RpcFailure refusal) {
        return mistakes(Map.of(read.fieldIn(refusal.text()).orElse(""), refusal.text()));
    }

    static Html nothing(String reason) {
        return Html.of(out -> JteformAdviceGenerated.render(out, null, reason));
    }

    static Html html(FormPlanView view) {
        return Html.of(out -> JteformPlanGenerated.render(out, null, view));
    }

    static Map<String, String> planned(Form form, PreparedChange.Plan plan) {
        return FormFields.with(form.without(name -> !form.has(name)).fields(), PLANNED, id(form, plan));
    }

    static Html html(ServicePlanView view) {
        return Html.of(out -> JteservicePlanGenerated.render(out, null, view));
    }

    /** @param texts by the name of a field or a row; the empty name stands for the whole form */
    static Html mistakes(Map<String, String> texts) {
        return Html.of(out -> JteformMistakesGenerated.render(out, null, texts));
    }

    static boolean isSeen(Form form, PreparedChange.Plan plan) {
        return form.text(PLANNED).equals(id(form, plan));
    }

    static String id(Form form, PreparedChange.Plan plan) {
        return Hashes.of(form.without(PLANNED::equals).fingerprint()
                + plan.resolved()
                + plan.dependents()
                + plan.tasks().getCanaries());
    }
}
