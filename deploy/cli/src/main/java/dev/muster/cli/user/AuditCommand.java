package dev.muster.cli.user;

import dev.muster.api.AuditEntry;
import dev.muster.api.AuditText;
import dev.muster.api.ListAuditRequest;
import dev.muster.api.Timestamps;
import dev.muster.api.call.ControlCalls;
import dev.muster.cli.command.Command;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.command.TimeFlag;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.output.Listing;
import dev.muster.cli.output.RelativeTime;
import dev.muster.cli.output.Row;

/** {@code muster audit}: shows the audit log. */
public final class AuditCommand {

    private static final Listing LISTING =
            Listing.columns("Time", "User", "From", "Action", "Object", "Result", "Detail");

    private AuditCommand() {}

    public static Command command() {
        return Command.of("audit", "[OPTIONS]", "Show the audit log", AuditCommand::flags, AuditCommand::list);
    }

    private static Flags flags() {
        return new Flags()
                .filter()
                .format()
                .count("last", "50", "Show this many entries, the latest first; 0 shows all")
                .text("since", "Show logs since a timestamp, or a duration such as 42m");
    }

    private static void list(Invocation invocation) {
        var request = ListAuditRequest.newBuilder()
                .setLimit(
                        (int) Math.min(Integer.MAX_VALUE, invocation.arguments().number("last")))
                .addAllFilters(invocation.filters());
        TimeFlag.given(invocation, "since").map(Timestamps::of).ifPresent(request::setSince);
        var entries = invocation.call(ControlCalls.listAudit(), request.build()).getEntriesList();
        LISTING.print(invocation, entries, AuditCommand::row);
    }

    private static Row row(AuditEntry entry) {
        return Row.of(
                        "Time",
                                RelativeTime.stamp(entry.getMeta().getCreatedAt().toBuilder()
                                        .clearNanos()
                                        .build()),
                        "User", entry.getActor().getName(),
                        "From", AuditText.from(entry),
                        "Action", entry.getAction(),
                        "Object", AuditText.objects(entry),
                        "Result", AuditText.result(entry),
                        "Detail", entry.getDetail())
                .time("Time", entry.getMeta().getCreatedAt());
    }
}
