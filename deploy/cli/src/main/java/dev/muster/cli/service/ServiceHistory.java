package dev.muster.cli.service;

import dev.muster.api.ServiceHistoryRequest;
import dev.muster.api.ServiceVersion;
import dev.muster.api.call.ControlCalls;
import dev.muster.api.service.JobRuns;
import dev.muster.api.service.ReleaseText;
import dev.muster.api.text.ShownText;
import dev.muster.cli.command.Command;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.output.FieldChanges;
import dev.muster.cli.output.Listing;
import dev.muster.cli.output.RelativeTime;
import dev.muster.cli.output.Row;
import java.time.Instant;
import java.util.List;

/** {@code service history}: the revisions of a service, and what each of them changed. */
final class ServiceHistory {

    private static final Listing LISTING = Listing.columns("Revision", "CreatedAt=CREATED", "User", "From", "Changes");

    private ServiceHistory() {}

    static Command command() {
        return Command.of(
                "history",
                "[OPTIONS] SERVICE",
                "Show a service's revisions and their changes",
                ServiceHistory::flags,
                ServiceHistory::run);
    }

    private static Flags flags() {
        return new Flags()
                .format()
                .bool("runs", "Show only the runs of a scheduled job")
                .bool("show-values", "Also show values that may be passwords");
    }

    private static void run(Invocation invocation) {
        var service = ServiceCommands.named(invocation, invocation.first());
        if (invocation.is("runs")) {
            ServiceRuns.print(invocation, service);
            return;
        }
        var request = ServiceHistoryRequest.newBuilder()
                .setId(service.getId())
                .setShowValues(invocation.is("show-values"))
                .build();
        var versions = invocation.call(ControlCalls.serviceHistory(), request).getVersionsList();
        Instant now = invocation.now();
        if (invocation.has("format")) {
            // A script expects a revision on each line. Skipped runs have none, so all runs go with the current one.
            var runs = JobRuns.isScheduled(service) ? ServiceRuns.rows(invocation, service) : List.<Row>of();
            LISTING.print(
                    invocation,
                    versions,
                    version -> row(version, now)
                            .with(
                                    "Runs",
                                    version.getCurrent()
                                            ? runs.stream().map(Row::json).toList()
                                            : List.of()));
            return;
        }
        for (ServiceVersion version : versions) {
            invocation.print(ShownText.line(title(version, now)));
            changes(version).forEach(change -> invocation.print("    " + ShownText.line(change)));
        }
        if (JobRuns.isScheduled(service)) {
            invocation.print("");
            ServiceRuns.print(invocation, service);
        }
    }

    private static String title(ServiceVersion version, Instant now) {
        String user = version.getActor().getName();
        String address = version.getActor().getAddress();
        return "revision " + Long.toUnsignedString(version.getRevision()) + (version.getCurrent() ? " (current)" : "")
                + ", " + RelativeTime.ago(version.getCreatedAt(), now)
                + (user.isEmpty() ? "" : ", by " + user)
                + (address.isEmpty() ? "" : " from " + address)
                + (version.hasRejected() ? ", " + ReleaseText.rejection(version) : "");
    }

    private static List<String> changes(ServiceVersion version) {
        return version.getChangesList().stream().map(FieldChanges::line).toList();
    }

    private static Row row(ServiceVersion version, Instant now) {
        return Row.of(
                        "Revision",
                        Long.toUnsignedString(version.getRevision()),
                        "CreatedAt",
                        RelativeTime.ago(version.getCreatedAt(), now),
                        "User",
                        version.getActor().getName(),
                        "From",
                        version.getActor().getAddress(),
                        "Rejected",
                        ReleaseText.rejection(version),
                        "Changes",
                        String.join("; ", changes(version)))
                .with("Current", version.getCurrent())
                .number("Revision", version.getRevision())
                .time("CreatedAt", version.getCreatedAt());
    }
}
