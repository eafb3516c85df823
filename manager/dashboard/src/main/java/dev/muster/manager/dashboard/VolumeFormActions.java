package dev.muster.manager.dashboard;

import dev.muster.api.Consequence;
import dev.muster.api.Names;
import dev.muster.api.Service;
import dev.muster.api.UpdateServiceRequest;
import dev.muster.http.HttpFailure;
import dev.muster.manager.control.gate.Calls;
import dev.muster.manager.control.service.PreparedChange;
import dev.muster.manager.dashboard.Outcome.Done;
import dev.muster.manager.dashboard.Outcome.Html;
import dev.muster.manager.dashboard.form.ServiceForm;
import dev.muster.manager.dashboard.form.VolumeForm;
import dev.muster.manager.dashboard.view.FormFields;
import dev.muster.manager.dashboard.view.Query;
import dev.muster.manager.dashboard.view.service.FormPlanView;
import dev.muster.manager.dashboard.view.volume.VolumeSettingsView;
import dev.muster.manager.text.Words;
import dev.muster.rpc.ObjectType;
import dev.muster.rpc.Recorded;
import dev.muster.rpc.RpcFailure;
import dev.muster.rpc.Rule;
import dev.muster.rpc.UserRole;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The form of a volume's backups and standby copy: first its plan, then an update of each service that mounts it. The
 * fields {@code service.N}, {@code version.N} and {@code source.N} name these services. One request.
 */
record VolumeFormActions(Calls calls) {
    private record Update(ServiceForm.Result read, UpdateServiceRequest request) {
        UpdateServiceRequest request(StackFileChange file) {
            return request.toBuilder()
                    .setSpec(file.spec(read.before(), read.spec()))
                    .build();
        }
    }

    static void addTo(Actions actions) {
        Rule rule = Rule.of(UserRole.OPERATOR, "VolumeSettings", ObjectType.VOLUME);
        actions.of(VolumeFormActions::new, "volume")
                .add("plan-volume-settings", rule.recording(Recorded.NOTHING), VolumeFormActions::plan)
                .add("volume-settings", rule, VolumeFormActions::save);
    }

    private Html plan(Form form) {
        List<Update> all = read(form);
        ServiceForm.Result first = all.getFirst().read();
        if (!first.mistakes().isEmpty()) {
            return ServiceFormActions.mistakes(first.mistakes());
        }
        var file = file(all);
        List<FormPlanView.Planned> planned = new ArrayList<>();
        List<Consequence> consequences = List.of();
        try {
            changing(all)
                    .forEach(
                            one -> planned.add(new FormPlanView.Planned(one.read(), calls.preview(one.request(file)))));
            if (!planned.isEmpty()) {
                consequences = PreparedChange.consequences(prepared(changing(all), file));
            }
        } catch (RpcFailure refusal) {
            return ServiceFormActions.refused(first, refusal);
        }
        if (planned.isEmpty()) {
            return ServiceFormActions.nothing(Done.NO_CHANGE.message());
        }
        String id = id(form, planned.stream().map(FormPlanView.Planned::plan).toList()) + file.id();
        var save = new FormPlanView.Save(
                "/do/volume-settings",
                FormFields.with(form.without(name -> !form.has(name)).fields(), ServiceFormActions.PLANNED, id),
                "/volumes/" + Query.encoded(form.text("volume")));
        return ServiceFormActions.html(
                FormPlanView.of(first.changes(), consequences, planned, network -> network, file.shown(), save));
    }

    /** All plans are checked before the first service is changed. */
    private Done save(Form form) {
        List<Update> all = read(form);
        ServiceFormActions.valid(all.getFirst().read());
        List<Update> updates = changing(all);
        if (updates.isEmpty()) {
            return Done.NO_CHANGE;
        }
        var file = file(all);
        var changes = prepared(updates, file);
        var plans = changes.stream().map(PreparedChange::plan).toList();
        if (!form.text(ServiceFormActions.PLANNED).equals(id(form, plans) + file.id())) {
            throw Form.changed();
        }
        List<String> done = new ArrayList<>();
        for (int i = 0; i < changes.size(); i++) {
            String seen = ServiceFormActions.id(form, plans.get(i));
            String name = Names.of(updates.get(i).read().spec());
            try {
                changes.get(i).apply(plan -> seen.equals(ServiceFormActions.id(form, plan)));
            } catch (RpcFailure failure) {
                throw done.isEmpty()
                        ? failure
                        : new HttpFailure(
                                failure.code().httpStatus(),
                                "Saved only in " + Words.list(done) + ". For " + name + ": " + failure.text());
            }
            done.add(name);
        }
        return file.save(new Done("The settings of " + form.text("volume") + " are saved in " + Words.few(done) + "."));
    }

    private StackFileChange file(List<Update> all) {
        var updates = all.stream()
                .map(one -> new StackFileChange.Update(
                        one.read().before(), one.read().spec()))
                .toList();
        var specs = updates.stream().map(StackFileChange.Update::before).toList();
        return new StackFileChange(calls, updates, ServiceFormActions.networkNames(calls, specs));
    }

    private List<PreparedChange> prepared(List<Update> updates, StackFileChange file) {
        return updates.stream().map(one -> calls.prepare(one.request(file))).toList();
    }

    private static List<Update> changing(List<Update> all) {
        return all.stream().filter(one -> !one.read().changesNothing()).toList();
    }

    private static String id(Form form, List<PreparedChange.Plan> plans) {
        return Hashes.of(plans.stream()
                .map(plan -> ServiceFormActions.id(form, plan))
                .toList()
                .toString());
    }

    private List<Update> read(Form form) {
        List<UpdateServiceRequest.Builder> requests = new ArrayList<>();
        List<VolumeForm.Use> uses = new ArrayList<>();
        for (int i = 0; i == 0 || (i < VolumeSettingsView.MAX_SERVICES && form.has("service." + i)); i++) {
            Service service = new ServiceActions(calls).service(form.text("service." + i));
            long version = form.number("version." + i);
            var use = new VolumeForm.Use(service.getSpec(), form.text("source." + i));
            if (version <= service.getSpecChangedAfter() || !use.isMounted()) {
                throw Form.changed();
            }
            requests.add(UpdateServiceRequest.newBuilder()
                    .setId(service.getId())
                    .setVersion(version)
                    .setShowsConsequences(true)
                    .addAllAccepted(form.accepted()));
            uses.add(use);
        }
        var typed = form.without(
                name -> name.matches("volume|planned|(service|version|source)[.]1?[0-9]") || !form.has(name));
        var results = new VolumeForm(uses).read(typed.fields());
        return IntStream.range(0, uses.size())
                .mapToObj(i -> new Update(
                        results.get(i),
                        requests.get(i).setSpec(results.get(i).spec()).build()))
                .toList();
    }
}
