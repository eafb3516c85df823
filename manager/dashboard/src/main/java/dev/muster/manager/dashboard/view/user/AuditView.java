package dev.muster.manager.dashboard.view.user;

import dev.muster.api.AuditEntry;
import dev.muster.api.AuditText;
import dev.muster.api.text.LetterCase;
import dev.muster.api.text.SyntaxFailure;
import dev.muster.manager.dashboard.view.Page;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.dashboard.view.PageView;
import dev.muster.manager.dashboard.view.Query;
import dev.muster.manager.dashboard.view.Summary;
import dev.muster.manager.monitoring.health.Mark;
import dev.muster.manager.text.Age;
import dev.muster.stack.grammar.GoDuration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The audit page: who has done what. Pure.
 *
 * @param filters the value of each filter, including empty ones
 * @param people the names in the audit log, to choose from
 */
public record AuditView(
        Summary summary, Map<String, String> filters, List<String> people, List<String> actions, Page<Entry> entries)
        implements PageView {
    /** The filters' parameter names. */
    public static final List<String> FILTERS = List.of("actor", "address", "action", "object", "since");

    public record Entry(Age at, String who, String from, String did, String to, String detail, String result) {}

    /** The entries that the filters let through. */
    public static AuditView of(PageModel model, Query query) {
        Map<String, String> filters = FILTERS.stream().collect(Collectors.toMap(name -> name, query::text));
        List<Entry> all = entries(model);
        Summary summary = all.isEmpty()
                ? new Summary(Mark.NEUTRAL, "Nobody has changed anything yet.", "", "audit")
                : new Summary(
                        Mark.OK,
                        "The latest entry is by " + all.getFirst().who() + ", "
                                + all.getFirst().at().text() + " ago.",
                        "",
                        "audit");
        String period = query.text("since");
        Instant since = Instant.MIN;
        try {
            since = period.isEmpty() ? Instant.MIN : model.now().minus(GoDuration.parse(period));
        } catch (SyntaxFailure failure) {
            summary = new Summary(Mark.WARN, "“" + period + "” is not a duration such as 30m or 24h.", "", "audit");
        }
        Instant from = since;
        List<Entry> found = entries(
                        model,
                        entry -> has(String.join(" ", AuditText.actorNames(entry)), query, "actor")
                                && has(String.join(" ", AuditText.actionNames(entry)), query, "action"))
                .stream()
                .filter(entry -> !entry.at().at().isBefore(from))
                .filter(entry -> has(entry.from(), query, "address") && has(entry.to(), query, "object"))
                .toList();
        return new AuditView(
                summary,
                filters,
                all.stream().map(Entry::who).distinct().sorted().toList(),
                all.stream().map(Entry::did).distinct().sorted().toList(),
                Page.of(found, "", query.page()));
    }

    private static boolean has(String text, Query query, String filter) {
        return LetterCase.lower(text).contains(LetterCase.lower(query.text(filter)));
    }

    /** The latest first. */
    static List<Entry> entries(PageModel model) {
        return entries(model, _ -> true);
    }

    private static List<Entry> entries(PageModel model, Predicate<AuditEntry> wanted) {
        return List.copyOf(model.state().audit().values()).reversed().stream()
                .filter(wanted)
                .map(entry -> new Entry(
                        model.age(entry.getMeta().getCreatedAt()),
                        entry.getActor().getName(),
                        AuditText.from(entry),
                        entry.getAction(),
                        AuditText.objects(entry),
                        entry.getDetail(),
                        AuditText.result(entry)))
                .toList();
    }

    /** The address of another page of the list. */
    public String link(int page) {
        return filters.entrySet().stream()
                        .filter(filter -> !filter.getValue().isBlank())
                        .map(filter -> filter.getKey() + "=" + Query.encoded(filter.getValue()) + "&")
                        .sorted()
                        .collect(Collectors.joining("", "?", ""))
                + "page=" + page;
    }
}
