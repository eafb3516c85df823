package dev.muster.manager.dashboard;

import dev.muster.api.AuditSubject;
import dev.muster.api.Consequence;
import dev.muster.api.GetServiceRequest;
import dev.muster.api.Kind;
import dev.muster.api.Names;
import dev.muster.api.PauseUpdateRequest;
import dev.muster.api.PromoteServiceRequest;
import dev.muster.api.RebalanceServiceRequest;
import dev.muster.api.RemoveServiceRequest;
import dev.muster.api.RunJobRequest;
import dev.muster.api.Service;
import dev.muster.api.ServiceSpec;
import dev.muster.api.SpreadVolumesRequest;
import dev.muster.api.StartServiceRequest;
import dev.muster.api.StopServiceRequest;
import dev.muster.api.UpdateServiceRequest;
import dev.muster.api.UpdateServiceResponse;
import dev.muster.api.call.ControlCalls;
import dev.muster.api.call.ReleaseCalls;
import dev.muster.api.call.StorageCalls;
import dev.muster.api.label.AutoscaleSpec;
import dev.muster.api.service.JobRuns;
import dev.muster.api.service.Replicas;
import dev.muster.http.HttpFailure;
import dev.muster.manager.control.gate.Calls;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.dashboard.Outcome.Done;
import dev.muster.manager.dashboard.Outcome.Html;
import dev.muster.manager.dashboard.form.Effect;
import dev.muster.manager.dashboard.page.JteconsequencesGenerated;
import dev.muster.manager.dashboard.page.JtevalueGenerated;
import dev.muster.manager.dashboard.view.FormFields;
import dev.muster.manager.dashboard.view.service.ServiceView;
import dev.muster.manager.dashboard.view.service.UpdateView;
import dev.muster.manager.text.Words;
import dev.muster.rpc.ObjectType;
import dev.muster.rpc.Recorded;
import dev.muster.rpc.Rule;
import dev.muster.rpc.UserRole;
import java.util.ArrayList;
import java.util.List;

/** Actions on a service. One request. */
record ServiceActions(Calls calls) {
    private static final String STOP = "stop";

    static void addTo(Actions actions) {
        actions.of(ServiceActions::new, "id")
                .add(
                        "plan-scale",
                        ControlCalls.updateService().rule().recording(Recorded.NOTHING),
                        ServiceActions::planScale)
                .add("scale", ControlCalls.updateService().rule(), ServiceActions::scale)
                .add("stop", ControlCalls.stopService().rule(), ServiceActions::stop)
                .add("start", ControlCalls.startService().rule(), ServiceActions::start)
                .add("pause", ControlCalls.pauseUpdate().rule(), ServiceActions::pause)
                .add("resume", ControlCalls.updateService().rule(), ServiceActions::resume)
                .add("promote-service", ReleaseCalls.promoteService().rule(), ServiceActions::promote)
                .add("run-job", ReleaseCalls.runJob().rule(), ServiceActions::run)
                .add("rebalance", ReleaseCalls.rebalanceService().rule(), ServiceActions::rebalance)
                .add("spread", StorageCalls.spreadVolumes().rule(), ServiceActions::spread)
                .add("reveal", Rule.of(UserRole.OPERATOR, "Reveal", ObjectType.SERVICE), ServiceActions::reveal)
                .add("remove-service", ControlCalls.removeService().rule(), ServiceActions::remove);
    }

    private Service service(Form form) {
        return service(form.text("id"));
    }

    Service service(String id) {
        var request = GetServiceRequest.newBuilder().setId(id);
        return calls.call(ControlCalls.getService(), request.build()).getService();
    }

    private UpdateServiceResponse update(Form form, ServiceSpec spec) {
        var request = UpdateServiceRequest.newBuilder().setId(form.text("id")).setVersion(form.number("version"));
        return calls.call(
                ControlCalls.updateService(),
                request.setSpec(spec).addAllAccepted(form.accepted()).build());
    }

    /** The spec that replaces the service's tasks and changes nothing else. */
    static ServiceSpec restarted(Service service) {
        if (service.hasStopped()) {
            throw ControlFailure.precondition(Names.of(service) + " is stopped, and has no tasks to restart");
        }
        if (JobRuns.isScheduled(service)) {
            throw ControlFailure.precondition(
                    Names.of(service) + " runs on a schedule. To run it now: muster service run " + Names.of(service));
        }
        ServiceSpec.Builder spec = service.getSpec().toBuilder();
        spec.getTaskBuilder().setForceUpdate(spec.getTask().getForceUpdate() + 1);
        return spec.build();
    }

    /** The list for a dialog that is already open. */
    static Html list(List<Consequence> consequences) {
        return Html.of(out -> JteconsequencesGenerated.render(out, null, Effect.withTasks(consequences), null));
    }

    private Html planScale(Form form) {
        Service service = service(form);
        var request = UpdateServiceRequest.newBuilder()
                .setId(service.getId())
                .setVersion(service.getMeta().getVersion())
                .setSpec(service.getSpec());
        request.getSpecBuilder().getReplicatedBuilder().setReplicas(form.number("replicas"));
        var effects =
                new ArrayList<>(Effect.withTasks(calls.preview(request.build()).consequences()));
        effects.addAll(file(service, request.getSpec()).effects());
        return Html.of(out -> JteconsequencesGenerated.render(out, null, effects, null));
    }

    private StackFileChange file(Service before, ServiceSpec after) {
        return new StackFileChange(
                calls,
                List.of(new StackFileChange.Update(before.getSpec(), after)),
                ServiceFormActions.networkNames(calls, List.of(before.getSpec())));
    }

    private Done scale(Form form) {
        Service before = service(form);
        long replicas = form.number("replicas");
        if (!Replicas.isReplicated(before.getSpec())) {
            throw new HttpFailure(
                    400, Names.of(before) + " has no number of replicas: its mode determines how many tasks it has");
        }
        if (AutoscaleSpec.LABEL.of(before.getSpec()).isPresent()) {
            throw new HttpFailure(
                    400, Names.of(before) + " is autoscaled: set min and max in its label muster.autoscale");
        }
        long former = Replicas.of(before.getSpec());
        if (replicas == former) {
            form.requireUnchanged(before.getSpecChangedAfter());
            return Done.NO_CHANGE;
        }
        if (replicas == 0 && !form.has(STOP)) {
            throw new HttpFailure(400, "Scaling to 0 stops " + Names.of(before) + ". Confirm that you want this.");
        }
        ServiceSpec.Builder spec = before.getSpec().toBuilder();
        spec.getReplicatedBuilder().setReplicas(replicas);
        var file = file(before, spec.build());
        var answer = update(form, spec.build());
        Service after = answer.getService();
        var back = FormFields.with(ServiceView.fields(after), "replicas", Long.toString(former));
        return file.save(new Done(
                        Names.of(after) + " is scaled to " + Words.count(replicas, "task", "tasks")
                                + (after.hasStopped() ? " when it is started." : "."),
                        "Back to " + former,
                        "/do/scale",
                        FormFields.with(back, STOP, "1"))
                .withWarnings(answer.getWarningsList()));
    }

    private Done stop(Form form) {
        Service service = service(form);
        form.requireUnchanged(service.getSpecChangedAfter());
        return new Done(
                Names.of(service) + " is being stopped.",
                "Start again",
                "/do/start",
                ServiceView.fields(stop(service)));
    }

    Service stop(Service service) {
        var request = StopServiceRequest.newBuilder().setId(service.getId());
        return calls.call(ControlCalls.stopService(), request.build()).getService();
    }

    private Done start(Form form) {
        Service service = service(form);
        form.requireUnchanged(service.getSpecChangedAfter());
        return new Done(Names.of(start(form, service)) + " is being started.");
    }

    Service start(Form form, Service service) {
        var request = StartServiceRequest.newBuilder().setId(service.getId()).addAllAccepted(form.accepted());
        return calls.call(ControlCalls.startService(), request.build()).getService();
    }

    private Done pause(Form form) {
        form.requireUnchanged(service(form).getSpecChangedAfter());
        Service paused = calls.call(
                        ControlCalls.pauseUpdate(),
                        PauseUpdateRequest.newBuilder().setId(form.text("id")).build())
                .getService();
        return new Done(
                "The " + UpdateView.noun(paused) + " of " + Names.of(paused) + " is paused.",
                "Resume",
                "/do/resume",
                ServiceView.fields(paused));
    }

    /** A paused update resumes when the same spec is sent again. */
    private Done resume(Form form) {
        Service paused = service(form);
        return new Done("The " + UpdateView.noun(paused) + " of "
                + Names.of(update(form, paused.getSpec()).getService()) + " is resumed.");
    }

    private Done promote(Form form) {
        var request = PromoteServiceRequest.newBuilder().setId(form.text("id")).setRun(form.number("run"));
        Service service =
                calls.call(ReleaseCalls.promoteService(), request.build()).getService();
        return new Done("The canaries of " + Names.of(service) + " are promoted.");
    }

    private Done run(Form form) {
        form.requireUnchanged(service(form).getSpecChangedAfter());
        var request = RunJobRequest.newBuilder().setId(form.text("id"));
        Service job = calls.call(ReleaseCalls.runJob(), request.build()).getService();
        return new Done("A run of " + Names.of(job) + " begins.");
    }

    private Done rebalance(Form form) {
        var request = RebalanceServiceRequest.newBuilder().setId(form.text("id"));
        Service service =
                calls.call(ReleaseCalls.rebalanceService(), request.build()).getService();
        return new Done(Names.of(service) + " is being rebalanced.");
    }

    private Done spread(Form form) {
        var request = SpreadVolumesRequest.newBuilder().setId(form.text("id"));
        int moves = calls.call(StorageCalls.spreadVolumes(), request.build()).getOperationsCount();
        return new Done(
                moves == 0
                        ? "The members are spread evenly already."
                        : Words.count(moves, "member is", "members are") + " moving.");
    }

    /** Reveals the value of one environment variable, but only after the audit log has recorded the user. */
    private Html reveal(Form form) {
        Service service = service(form);
        String prefix = form.text("variable") + "=";
        String value = service.getSpec().getTask().getContainer().getEnvList().stream()
                .filter(variable -> variable.startsWith(prefix))
                .findFirst()
                .orElseThrow(
                        () -> new HttpFailure(404, Names.of(service) + " has no variable " + form.text("variable")))
                .substring(prefix.length());
        calls.recordShown(
                "ShowValue",
                AuditSubject.newBuilder()
                        .setKind(Kind.KIND_SERVICE)
                        .setId(service.getId())
                        .setName(Names.of(service)),
                form.text("variable"));
        return Html.of(out -> JtevalueGenerated.render(out, null, value));
    }

    private Done remove(Form form) {
        Service service = service(form);
        form.requireConfirmation(Names.of(service));
        calls.call(
                ControlCalls.removeService(),
                RemoveServiceRequest.newBuilder()
                        .setId(service.getId())
                        .setShowsConsequences(true)
                        .build());
        return new Done(Names.of(service) + " is removed.").thenGoTo("/services");
    }
}
