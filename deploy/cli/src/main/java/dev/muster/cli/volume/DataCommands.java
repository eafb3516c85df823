package dev.muster.cli.volume;

import dev.muster.api.AdoptVolumeRequest;
import dev.muster.api.BackupVolumeRequest;
import dev.muster.api.CancelStorageOperationRequest;
import dev.muster.api.ForgetVolumeRequest;
import dev.muster.api.MoveVolumeRequest;
import dev.muster.api.PreviewStorageRequest;
import dev.muster.api.PromoteVolumeRequest;
import dev.muster.api.RestoreVolumeRequest;
import dev.muster.api.StorageResponse;
import dev.muster.api.call.StorageCalls;
import dev.muster.cli.command.Command;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.command.Consent;
import dev.muster.cli.command.EachOf;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.command.TimeFlag;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.progress.StorageProgress;
import java.util.List;
import java.util.function.Supplier;

/** The commands of {@code muster volume} that managers carry out, for volumes on any node. */
final class DataCommands {

    private DataCommands() {}

    static List<Command> commands() {
        return List.of(
                Command.of(
                        "adopt",
                        "[OPTIONS] VOLUME NODE",
                        "Make what a node has the data of a volume",
                        () -> Consent.addTo(waiting())
                                .bool("force", 'f', "Use it even if another node has the newest data"),
                        DataCommands::adopt),
                Command.of(
                        "backup",
                        "[OPTIONS] VOLUME",
                        "Back up a volume now",
                        () -> waiting().text("node", "The node, if several have a volume with this name"),
                        DataCommands::backup),
                Command.of(
                        "cancel",
                        "OPERATION [OPERATION...]",
                        "Cancel backups, moves or restores",
                        Flags::none,
                        DataCommands::cancel),
                Command.of(
                        "forget",
                        "[OPTIONS] VOLUME [VOLUME...]",
                        "Forget volumes' locations, but keep their data",
                        () -> Consent.addTo(new Flags()),
                        DataCommands::forget),
                Command.of(
                        "move",
                        "[OPTIONS] VOLUME [NODE]",
                        "Move a volume and its tasks to another node",
                        () -> waiting().bool("force", 'f', "Skip directories in the volume that cannot be copied"),
                        DataCommands::move),
                Command.of(
                        "promote",
                        "[OPTIONS] VOLUME",
                        "Use the standby copy of a volume whose node or data is lost",
                        () -> Consent.addTo(waiting())
                                .text("at", "The old copy of this time, as `muster backup status` shows it")
                                .bool(
                                        "force",
                                        'f',
                                        "Use it even if newer data may exist, or the old task cannot be stopped"),
                        DataCommands::promote),
                Command.of(
                        "restore",
                        "[OPTIONS] [VOLUME]",
                        "Replace a volume's data with a backup",
                        DataCommands::restoreFlags,
                        DataCommands::restore),
                Command.of(
                        "status",
                        "[OPTIONS]",
                        "Show volumes' locations, backups and standby copies",
                        () -> new Flags().format(),
                        StorageStatus::print));
    }

    private static Flags waiting() {
        return new Flags().bool("detach", 'd', "Print the operation ID, and do not wait");
    }

    private static void await(Invocation invocation, StorageResponse started) {
        StorageProgress.await(invocation, started, invocation.is("detach"));
    }

    private static void backup(Invocation invocation) {
        var request =
                BackupVolumeRequest.newBuilder().setName(invocation.first()).setNode(invocation.text("node"));
        await(invocation, invocation.call(StorageCalls.backupVolume(), request.build()));
    }

    private static void move(Invocation invocation) {
        var operands = invocation.operands();
        var request = MoveVolumeRequest.newBuilder()
                .setName(operands.getFirst())
                .setForce(invocation.is("force"))
                .setNode(operands.size() > 1 ? operands.getLast() : "");
        await(invocation, invocation.call(StorageCalls.moveVolume(), request.build()));
    }

    private static void promote(Invocation invocation) {
        var request =
                PromoteVolumeRequest.newBuilder().setName(invocation.first()).setForce(invocation.is("force"));
        TimeFlag.instant(invocation, "at")
                .ifPresent(at -> request.getAtBuilder().setSeconds(at.getEpochSecond()));
        await(
                invocation,
                DataQuestions.askAndCall(
                        invocation,
                        PreviewStorageRequest.newBuilder().setPromote(request),
                        "Replace the data of " + invocation.first() + "?",
                        () -> invocation.call(StorageCalls.promoteVolume(), request.build())));
    }

    private static void adopt(Invocation invocation) {
        var request = AdoptVolumeRequest.newBuilder()
                .setName(invocation.first())
                .setNode(invocation.operands().getLast())
                .setForce(invocation.is("force"));
        await(
                invocation,
                DataQuestions.askAndCall(
                        invocation,
                        PreviewStorageRequest.newBuilder().setAdopt(request),
                        "Adopt the data on " + request.getNode() + "?",
                        () -> invocation.call(StorageCalls.adoptVolume(), request.build())));
    }

    private static Flags restoreFlags() {
        return Consent.addTo(waiting())
                .text("as", "Restore into a new volume with this name")
                .text("at", "The newest backup up to this time: 2026-01-02T03:00:00Z, or 2h for two hours ago")
                .bool("force", 'f', "Restore even if the old task cannot be stopped")
                .bool(
                        "missing",
                        "Restore all volumes whose node is down, removed or failing, each from its newest copy")
                .text("node", "The node that gets the data");
    }

    private static void restore(Invocation invocation) {
        boolean missing = invocation.is("missing");
        if (missing != invocation.operands().isEmpty()) {
            throw new CommandFailure("specify either a volume or --missing");
        }
        if (missing && !invocation.text("as").isEmpty()) {
            throw new CommandFailure("--as applies to one volume, so it cannot be combined with --missing");
        }
        if (invocation.is("force") && !invocation.text("as").isEmpty()) {
            throw new CommandFailure("--as replaces nothing, so it cannot be combined with --force");
        }
        var request = RestoreVolumeRequest.newBuilder()
                .setMissing(missing)
                .setForce(invocation.is("force"))
                .setName(missing ? "" : invocation.first())
                .setNode(invocation.text("node"))
                .setNewName(invocation.text("as"));
        // A time in whole seconds, as lists show it, includes that second.
        TimeFlag.instant(invocation, "at")
                .ifPresent(at -> request.getAtBuilder().setSeconds(at.getEpochSecond()));
        Supplier<StorageResponse> call = () -> invocation.call(StorageCalls.restoreVolume(), request.build());
        var started = request.getNewName().isEmpty()
                ? DataQuestions.askAndCall(
                        invocation,
                        PreviewStorageRequest.newBuilder().setRestore(request),
                        "Replace the data of " + (missing ? "these volumes" : request.getName()) + "?",
                        call)
                : call.get();
        if (started.getOperationsCount() + started.getRefusalsCount() == 0) {
            invocation.warn("No recorded volume is on a node that is down or removed.");
        }
        await(invocation, started);
    }

    private static void cancel(Invocation invocation) {
        EachOf.echo(
                invocation,
                id -> invocation.call(
                        StorageCalls.cancelStorageOperation(),
                        CancelStorageOperationRequest.newBuilder().setId(id).build()));
    }

    private static void forget(Invocation invocation) {
        EachOf.echo(invocation, name -> {
            var request = ForgetVolumeRequest.newBuilder().setName(name).build();
            DataQuestions.askAndCall(
                            invocation,
                            PreviewStorageRequest.newBuilder().setForget(request),
                            "Forget " + name + "?",
                            () -> invocation.call(StorageCalls.forgetVolume(), request))
                    .getWarningsList()
                    .forEach(invocation::warn);
        });
    }
}
