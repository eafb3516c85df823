package dev.muster.cli.backup;

import com.google.protobuf.Timestamp;
import dev.muster.api.BackupTarget;
import dev.muster.api.GetBackupTargetRequest;
import dev.muster.api.RemoveBackupTargetRequest;
import dev.muster.api.SetBackupTargetRequest;
import dev.muster.api.StorageFailure;
import dev.muster.api.call.StorageCalls;
import dev.muster.cli.command.Command;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.command.Consent;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.output.Listing;
import dev.muster.cli.output.RelativeTime;
import dev.muster.cli.output.Row;
import dev.muster.cli.progress.StorageProgress;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** {@code backup target}. */
final class TargetCommand {
    private static final Listing LISTING = Listing.columns("Address", "StateSent=STATE SENT", "Pruned", "Checked");
    private static final String PLAIN = """
        Address:     {{.Address}}
        State sent:  {{.StateSent}}
        Pruned:      {{.Pruned}}
        Checked:     {{.Checked}}""";

    private TargetCommand() {}

    static Command command() {
        return Command.of(
                "target",
                "[OPTIONS] [ADDRESS]",
                "Show or set the backup target",
                TargetCommand::flags,
                TargetCommand::run);
    }

    private static Flags flags() {
        return Consent.addTo(new Flags())
                .text("credentials", "secret", "", "Secret with KEY=VALUE lines, such as AWS_ACCESS_KEY_ID")
                .format()
                .bool("password-stdin", "Read the two passwords from standard input, to use existing backups")
                .bool("rm", "Stop making backups; existing backups are kept");
    }

    private static void run(Invocation invocation) {
        if (invocation.has("format")
                && (invocation.is("rm") || !invocation.operands().isEmpty())) {
            throw new CommandFailure("--format is only for showing the target");
        }
        if (!invocation.operands().isEmpty()) {
            if (invocation.is("rm")) {
                throw new CommandFailure("--rm cannot be combined with an address");
            }
            set(invocation, invocation.first());
        } else if (invocation.is("password-stdin")
                || !invocation.text("credentials").isEmpty()) {
            throw new CommandFailure("--credentials and --password-stdin need the target's address");
        } else if (invocation.is("rm")) {
            sayWhatEnds(invocation);
            invocation.call(StorageCalls.removeBackupTarget(), RemoveBackupTargetRequest.getDefaultInstance());
            invocation.print(
                    "The backup target was removed from the cluster. The backups still exist, and you need their"
                            + " passwords to read them.");
        } else {
            show(invocation);
        }
    }

    private static void sayWhatEnds(Invocation invocation) {
        if (Consent.isNeeded(invocation)) {
            var losses = Stream.concat(
                    StorageProgress.list(invocation).getVolumesList().stream()
                            .filter(volume -> !volume.getPolicy().getSchedule().isEmpty())
                            .map(volume -> "! " + volume.getName() + " is no longer backed up"),
                    Stream.of("! the cluster's state is no longer sent to the target"));
            Consent.require(invocation, losses.distinct().toList(), "Remove the backup target?");
        }
    }

    private static void set(Invocation invocation, String address) {
        var request =
                SetBackupTargetRequest.newBuilder().setAddress(address).setCredentials(invocation.text("credentials"));
        if (invocation.is("password-stdin")) {
            request.setPasswords(PasswordText.both(invocation.console()));
        }
        var response = invocation.call(StorageCalls.setBackupTarget(), request.build());
        invocation.print("Backups go to " + address + ".");
        if (response.hasPasswords()) {
            invocation.print("\n" + PasswordText.of(response.getPasswords())
                    + "\n\n"
                    + "Keep both outside the cluster. They are not shown again, and no backup can be read"
                    + " without them.");
        }
        if (address.startsWith("/")) {
            invocation.warn("Every node must have the same shared directory mounted at " + address + ".");
        } else if (address.startsWith("sftp:")) {
            invocation.warn("On every node, root must be able to log in there with ssh, without a prompt.");
        }
    }

    private static void show(Invocation invocation) {
        var response = invocation.call(StorageCalls.getBackupTarget(), GetBackupTargetRequest.getDefaultInstance());
        boolean plain = invocation.text("format").isEmpty();
        if (!response.hasTarget()) {
            Consumer<String> say = plain ? invocation::print : invocation::warn;
            say.accept("The cluster has no backup target. Set one with: muster backup target ADDRESS");
            return;
        }
        var row = row(response.getTarget(), invocation.now());
        LISTING.print(invocation.console(), plain ? PLAIN : invocation.text("format"), List.of(row));
    }

    private static Row row(BackupTarget target, Instant now) {
        return Row.of(
                        "Address",
                        target.getAddress(),
                        "StateSent",
                        outcome(target.getStateSentAt(), target.getStateFailure(), now),
                        "Pruned",
                        outcome(target.getPrunedAt(), target.getPruneFailure(), now),
                        "Checked",
                        outcome(target.getCheckedAt(), StorageFailure.getDefaultInstance(), now))
                .time("StateSent", target.getStateSentAt())
                .time("StateFailed", target.getStateFailure().getAt())
                .time("Pruned", target.getPrunedAt())
                .time("PruneFailed", target.getPruneFailure().getAt())
                .time("Checked", target.getCheckedAt());
    }

    private static String outcome(Timestamp done, StorageFailure failure, Instant now) {
        return (done.getSeconds() == 0 ? "never" : RelativeTime.ago(done, now))
                + (failure.hasAt()
                        ? "; failed " + RelativeTime.ago(failure.getAt(), now) + " on " + failure.getNode() + ": "
                                + failure.getMessage()
                        : "");
    }
}
