package dev.muster.cli.stack;

import dev.muster.api.ListFollowedStacksRequest;
import dev.muster.api.ListFollowedStacksResponse.Entry;
import dev.muster.api.Service;
import dev.muster.api.call.FollowCalls;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.flag.Filters;
import dev.muster.cli.output.Listing;
import dev.muster.cli.output.NaturalOrder;
import dev.muster.cli.output.Row;
import dev.muster.cli.service.ServiceList;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** {@code stack ls}. While no stack follows a repository, it prints what Docker prints. */
final class StackList {
    private static final Listing PLAIN = Listing.columns("Name", "Services");
    private static final Listing FOLLOWED = PLAIN.with("Follows", "Commit", "Drift", "Error");

    private StackList() {}

    static void run(Invocation invocation) {
        Map<String, Integer> stacks = new TreeMap<>(NaturalOrder.INSTANCE);
        var found = ServiceList.fetch(invocation, List.of(Filters.filter("label", StackCommands.NAMESPACE)), false);
        for (Service service : found.getServicesList()) {
            stacks.merge(
                    service.getSpec().getAnnotations().getLabelsOrDefault(StackCommands.NAMESPACE, ""),
                    1,
                    Integer::sum);
        }
        Map<String, Entry> followed = new TreeMap<>();
        followed(invocation).forEach(entry -> followed.put(entry.getStack().getId(), entry));
        followed.keySet().forEach(name -> stacks.putIfAbsent(name, 0));
        String format = invocation.text("format");
        boolean plain = followed.isEmpty() && format.contains("json");
        List<Row> rows = new ArrayList<>();
        stacks.forEach((name, services) -> {
            Row row = Row.of("Name", name, "Services", Integer.toString(services));
            rows.add(plain ? row : with(row, followed.getOrDefault(name, Entry.getDefaultInstance())));
        });
        (followed.isEmpty() ? PLAIN : FOLLOWED).print(invocation.console(), format, rows);
        if (format.isEmpty()) {
            followed.forEach((name, entry) -> entry.getStack()
                    .getDeployed()
                    .getWarningsList()
                    .forEach(warning -> invocation.warn("stack " + name + ", at its last deploy: " + warning)));
        }
    }

    private static List<Entry> followed(Invocation invocation) {
        return invocation
                .call(FollowCalls.list(), ListFollowedStacksRequest.getDefaultInstance())
                .getEntriesList();
    }

    private static Row with(Row row, Entry entry) {
        var source = entry.getStack().getSource();
        var failure = entry.getStack().getFailure();
        String detail = failure.getDetail().replace("\n", "; ");
        return row.with("Follows", source.getUrl() + (source.getBranch().isEmpty() ? "" : "#" + source.getBranch()))
                .with(
                        "Commit",
                        FollowCalls.shortCommit(entry.getStack().getDeployed().getCommit()))
                .with("Owner", entry.getStack().getOwner())
                .with("Drift", String.join(", ", entry.getDriftList()))
                .with("Error", failure.getError() + (detail.isEmpty() ? "" : ": " + detail));
    }
}
