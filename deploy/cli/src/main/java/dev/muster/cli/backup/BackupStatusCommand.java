package dev.muster.cli.backup;

import com.google.protobuf.Timestamp;
import dev.muster.api.CopyStatus;
import dev.muster.api.FailoverStatus;
import dev.muster.api.GetBackupStatusRequest;
import dev.muster.api.Timestamps;
import dev.muster.api.call.StorageCalls;
import dev.muster.api.text.ShownText;
import dev.muster.cli.command.Command;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.output.FailoverLines;
import dev.muster.cli.output.Listing;
import dev.muster.cli.output.RelativeTime;
import dev.muster.cli.output.Row;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** {@code muster backup status}: what would be lost if a host, or all hosts, were lost now. */
final class BackupStatusCommand {
    private static final Listing LISTING = Listing.columns(
                    "Name=DATA",
                    "Services",
                    "Node",
                    "OtherHost=ON ANOTHER HOST",
                    "Outside=OUTSIDE THE CLUSTER",
                    "Notes")
            .also("Failover");

    private BackupStatusCommand() {}

    static Command command() {
        return Command.of(
                "status",
                "[OPTIONS]",
                "Show the latest backups and copies; fail if one is missing or overdue",
                () -> new Flags().format(),
                BackupStatusCommand::print);
    }

    private static void print(Invocation invocation) {
        var status = invocation.call(StorageCalls.getBackupStatus(), GetBackupStatusRequest.getDefaultInstance());
        var all = Stream.concat(Stream.of(status.getState()), status.getVolumesList().stream())
                .toList();
        LISTING.print(invocation, all, one -> row(one, status.getFailoversList(), invocation.now()));
        if (!invocation.has("format") && status.getFailoversCount() > 0) {
            invocation.print("");
            status.getFailoversList()
                    .forEach(one -> FailoverLines.of(one, one.getPastList()).forEach(invocation::print));
        }
        var late = all.stream()
                .filter(one -> one.getProblemsCount() > 0 || (one.getNeedsBackup() && !one.hasOutsideAt()))
                .map(CopyStatus::getName)
                .distinct()
                .toList();
        if (!late.isEmpty()) {
            throw new CommandFailure("some backups or copies have failed, or are missing, overdue or incomplete: "
                    + String.join(", ", late));
        }
    }

    /** A copy that is current has the data of this moment. */
    private static Timestamp otherHostAt(CopyStatus status, Instant now) {
        return status.getOtherNode().isEmpty() || status.hasOtherNodeAt()
                ? status.getOtherNodeAt()
                : Timestamps.of(now);
    }

    private static Row row(CopyStatus status, List<FailoverStatus> failovers, Instant now) {
        var failover = failovers.stream()
                .filter(one -> status.getServicesList().contains(one.getService())
                        && (one.getVolumesCount() == 0 || one.getVolumesList().contains(status.getName())))
                .flatMap(one -> Stream.concat(Stream.of(FailoverLines.outlook(one)), one.getPastList().stream()))
                .collect(Collectors.joining(" "));
        var age = status.hasOtherNodeAt() ? RelativeTime.ago(status.getOtherNodeAt(), now) : "current";
        return Row.of(
                        "Name", ShownText.line(status.getName()),
                        "Services", String.join(", ", status.getServicesList()),
                        "Node", status.getNode(),
                        "OtherHost", status.getOtherNode().isEmpty() ? "none" : status.getOtherNode() + ", " + age,
                        "Outside", status.hasOutsideAt() ? RelativeTime.ago(status.getOutsideAt(), now) : "none",
                        "Failover", ShownText.line(failover),
                        "Notes",
                                ShownText.line(
                                        Stream.concat(status.getProblemsList().stream(), status.getNotesList().stream())
                                                .collect(Collectors.joining("; "))))
                .time("OtherHost", otherHostAt(status, now))
                .time("Outside", status.getOutsideAt());
    }
}
