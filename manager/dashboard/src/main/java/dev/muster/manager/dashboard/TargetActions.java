package dev.muster.manager.dashboard;

import dev.muster.api.BackupTarget;
import dev.muster.api.GetBackupTargetRequest;
import dev.muster.api.RemoveBackupTargetRequest;
import dev.muster.api.SetBackupTargetRequest;
import dev.muster.api.SetBackupTargetResponse;
import dev.muster.api.call.NodeCalls;
import dev.muster.api.call.StorageCalls;
import dev.muster.http.HttpFailure;
import dev.muster.manager.control.backup.TargetAddress;
import dev.muster.manager.control.gate.Calls;
import dev.muster.manager.dashboard.Outcome.Done;
import dev.muster.manager.dashboard.Outcome.Html;
import dev.muster.manager.dashboard.page.JtetargetPasswordsGenerated;
import dev.muster.manager.dashboard.view.deploy.PlanView;
import dev.muster.manager.dashboard.view.settings.TargetKind;
import dev.muster.manager.dashboard.view.settings.TargetView;
import dev.muster.rpc.RpcFailure;
import dev.muster.stack.grammar.ShellWords;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Actions on the cluster's backup target. One request. */
record TargetActions(Calls calls) {

    static void addTo(Actions actions) {
        actions.of(TargetActions::new, "")
                .add("set-backup-target", StorageCalls.setBackupTarget().rule(), TargetActions::set)
                .add("remove-backup-target", StorageCalls.removeBackupTarget().rule(), TargetActions::remove)
                .add("back-up-state", NodeCalls.sendState().rule(), (own, _) -> own.sendState());
    }

    /** The target, if it is still the one that the form showed. */
    private BackupTarget shown(Form form) {
        var target = calls.call(StorageCalls.getBackupTarget(), GetBackupTargetRequest.getDefaultInstance())
                .getTarget();
        if (!form.text("shown").equals(TargetView.fingerprint(target))) {
            throw Form.changed();
        }
        return target;
    }

    private Outcome set(Form form) {
        var before = shown(form);
        var kind = Stream.of(TargetKind.values())
                .filter(one -> one.word().equals(form.text("kind")))
                .findFirst()
                .orElseThrow(() -> new HttpFailure(400, "Choose the kind of the target."));
        var request = request(form, kind);
        boolean same = new TargetAddress(request.getAddress()).isAt(before.getAddress());
        if (same && request.getVariablesCount() == 0 && !request.hasPasswords()) {
            return Done.NO_CHANGE;
        }
        return plan(before, same, kind, request).confirm(form, () -> save(request));
    }

    private static SetBackupTargetRequest request(Form form, TargetKind kind) {
        var typed = form.text("address-" + kind.word()).strip();
        var request = SetBackupTargetRequest.newBuilder().setAddress(kind.address(typed));
        if (typed.isEmpty() || !TargetKind.of(request.getAddress()).equals(Optional.of(kind))) {
            throw new HttpFailure(400, "The address must look like " + kind.example() + ".");
        }
        for (var variable : kind.variables()) {
            var value = form.optional(variable.key()).orElse("");
            if (!value.isEmpty() || form.has("forget-" + kind.word())) {
                request.putVariables(variable.key(), value);
            }
        }
        var volumes = form.optional("volumes-password").orElse("");
        var state = form.optional("state-password").orElse("");
        if (volumes.isEmpty() != state.isEmpty()) {
            throw new HttpFailure(400, "Enter both passwords of the existing backups, or neither.");
        }
        if (!state.isEmpty()) {
            request.getPasswordsBuilder().setVolumes(volumes).setState(state);
        }
        return request.build();
    }

    private static SettingsPlan plan(
            BackupTarget before, boolean same, TargetKind kind, SetBackupTargetRequest request) {
        var changes = new ArrayList<PlanView.Field>();
        var warnings = new ArrayList<String>();
        if (!same) {
            changes.add(new PlanView.Field(
                    "Address", before.getAddress().isEmpty() ? "none" : before.getAddress(), request.getAddress()));
        }
        for (var variable : kind.variables()) {
            var value = request.getVariablesMap().get(variable.key());
            if (value != null && (same || !value.isEmpty())) {
                changes.add(new PlanView.Field(variable.label(), "", value.isEmpty() ? "none" : "as typed"));
            }
        }
        boolean moves = !same && !before.getAddress().isEmpty();
        if (moves) {
            warnings.add("The earlier backups stay at " + before.getAddress()
                    + ". Muster no longer restores them, unless the"
                    + " new target is a copy of it. Keep their passwords: you need them to go back.");
        }
        if (request.hasPasswords()) {
            changes.add(new PlanView.Field("Passwords", "", "as typed"));
        } else if (!same) {
            warnings.add((moves ? "Unless it is a copy, the" : "The")
                    + " target gets two new passwords. They are shown once, in the next step.");
        }
        if (!kind.warning().isEmpty()) {
            warnings.add(kind.warning());
        }
        var command = "muster backup target " + ShellWords.join(List.of(request.getAddress()))
                + (request.getVariablesCount() > 0 ? " --credentials SECRET" : "")
                + (request.hasPasswords() ? " --password-stdin" : "");
        return new SettingsPlan(
                moves ? "Replace the backup target?" : same ? "Change the backup target?" : "Set the backup target?",
                changes,
                warnings,
                command);
    }

    private Outcome save(SetBackupTargetRequest request) {
        SetBackupTargetResponse response;
        try {
            response = calls.call(StorageCalls.setBackupTarget(), request);
        } catch (RpcFailure refusal) {
            throw new RpcFailure(
                    refusal.code(), refusal.text().replace("with --password-stdin", "under “Use existing backups”"));
        }
        var passwords = response.getPasswords();
        return response.hasPasswords()
                ? Html.of(out -> JtetargetPasswordsGenerated.render(
                        out, null, request.getAddress(), passwords.getVolumes(), passwords.getState()))
                : new Done("Backups go to " + request.getAddress() + ". The passwords are "
                        + (request.hasPasswords() ? "those that you typed." : "the same as before."));
    }

    private Outcome remove(Form form) {
        var _ = shown(form);
        form.requirePhrase("stop all backups");
        calls.call(StorageCalls.removeBackupTarget(), RemoveBackupTargetRequest.getDefaultInstance());
        return new Done(
                "The backup target was removed from the cluster. The backups still exist, and you need their passwords to read them.");
    }

    private Outcome sendState() {
        calls.sendState();
        return new Done("The cluster's state is saved at the backup target.");
    }
}
