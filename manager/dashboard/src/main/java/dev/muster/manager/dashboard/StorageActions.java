package dev.muster.manager.dashboard;

import com.google.protobuf.Timestamp;
import dev.muster.api.AdoptVolumeRequest;
import dev.muster.api.BackupVolumeRequest;
import dev.muster.api.CancelStorageOperationRequest;
import dev.muster.api.ForgetVolumeRequest;
import dev.muster.api.MoveVolumeRequest;
import dev.muster.api.PromoteVolumeRequest;
import dev.muster.api.RestoreVolumeRequest;
import dev.muster.api.StorageResponse;
import dev.muster.api.Timestamps;
import dev.muster.api.call.StorageCalls;
import dev.muster.api.volume.StorageOperations;
import dev.muster.http.HttpFailure;
import dev.muster.manager.control.gate.Calls;
import dev.muster.manager.dashboard.Outcome.Done;
import dev.muster.rpc.Rule;
import java.time.Instant;
import java.time.format.DateTimeParseException;

/** Actions on the data in volumes. Most begin or cancel an operation, which the volume's page lists. One request. */
record StorageActions(Calls calls) {
    static void addTo(Actions actions) {
        actions.of(StorageActions::new, "volume")
                .add("backup-volume", StorageCalls.backupVolume().rule(), StorageActions::backup)
                .add("move-volume", StorageCalls.moveVolume().rule(), StorageActions::move)
                .add("restore-volume", StorageCalls.restoreVolume().rule(), StorageActions::restore)
                .add("promote-volume", StorageCalls.promoteVolume().rule(), StorageActions::promote)
                .add("adopt-volume", StorageCalls.adoptVolume().rule(), StorageActions::adopt)
                .add("forget-volume", StorageCalls.forgetVolume().rule(), StorageActions::forget)
                .add(
                        "cancel-operation",
                        StorageCalls.cancelStorageOperation().rule().objectIn(Rule.Place.BODY, "id"),
                        StorageActions::cancel);
    }

    private Done backup(Form form) {
        var id = form.text("volume").split("@", 2);
        var request = BackupVolumeRequest.newBuilder().setName(id[0]).setNode(id.length > 1 ? id[1] : "");
        return started("backup", calls.call(StorageCalls.backupVolume(), request.build()));
    }

    private Done move(Form form) {
        var request = MoveVolumeRequest.newBuilder()
                .setName(form.text("volume"))
                .setNode(form.optional("node").orElse(""));
        return started("move", calls.call(StorageCalls.moveVolume(), request.build()));
    }

    /** With the field {@code as} into a new volume; else in place, which needs the typed name. */
    private Done restore(Form form) {
        var request = RestoreVolumeRequest.newBuilder()
                .setName(form.text("volume"))
                .setNewName(form.optional("as").orElse(""))
                .setForce(form.has("force"));
        if (!form.has("as")) {
            confirm(form);
        } else if (request.getNewName().isEmpty()) {
            throw new HttpFailure(400, "Give the new volume a name.");
        }
        request.setAt(time(form));
        return started("restore", calls.call(StorageCalls.restoreVolume(), request.build()));
    }

    private Done promote(Form form) {
        confirm(form);
        var request =
                PromoteVolumeRequest.newBuilder().setName(form.text("volume")).setForce(form.has("force"));
        if (form.has("at")) {
            request.setAt(time(form));
        }
        return started("promotion", calls.call(StorageCalls.promoteVolume(), request.build()));
    }

    private static Timestamp time(Form form) {
        try {
            return Timestamps.of(Instant.parse(form.text("at")));
        } catch (DateTimeParseException _) {
            throw new HttpFailure(400, "at is not a time such as 2026-01-02T03:00:00Z: " + form.text("at"));
        }
    }

    private Done adopt(Form form) {
        confirm(form);
        var request = AdoptVolumeRequest.newBuilder()
                .setName(form.text("volume"))
                .setNode(form.text("node"))
                .setForce(form.has("force"));
        var warnings = calls.call(StorageCalls.adoptVolume(), request.build()).getWarningsList();
        return new Done(form.text("volume") + " now uses the data of that node.").withWarnings(warnings);
    }

    private Done forget(Form form) {
        confirm(form);
        var request = ForgetVolumeRequest.newBuilder().setName(form.text("volume"));
        var warnings = calls.call(StorageCalls.forgetVolume(), request.build()).getWarningsList();
        return new Done(form.text("volume") + " no longer waits for its data.").withWarnings(warnings);
    }

    private Done cancel(Form form) {
        calls.call(
                StorageCalls.cancelStorageOperation(),
                CancelStorageOperationRequest.newBuilder()
                        .setId(form.text("id"))
                        .build());
        return new Done("The operation is cancelled.");
    }

    /** The user types the name, without the node that a record's id may have. */
    private static void confirm(Form form) {
        form.requireConfirmation(form.text("volume").replaceFirst("@.*", ""));
    }

    private static Done started(String what, StorageResponse response) {
        var volumes = response.getOperationsList().stream()
                .flatMap(one -> StorageOperations.names(one).stream())
                .toList();
        return new Done("The " + what + " of " + String.join(", ", volumes) + " has begun.")
                .withWarnings(response.getWarningsList());
    }
}
