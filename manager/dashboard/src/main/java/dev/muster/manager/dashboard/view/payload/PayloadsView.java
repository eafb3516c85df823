package dev.muster.manager.dashboard.view.payload;

import dev.muster.api.Kind;
import dev.muster.manager.dashboard.view.Page;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.dashboard.view.PageView;
import dev.muster.manager.dashboard.view.Query;
import dev.muster.manager.dashboard.view.Summary;
import dev.muster.manager.dashboard.view.UsedBy;
import dev.muster.manager.monitoring.health.Mark;
import dev.muster.manager.state.object.ObjectKey;
import dev.muster.manager.text.Age;
import dev.muster.manager.text.Words;
import java.util.Comparator;
import java.util.List;

/**
 * The list of secrets or configs: where each is used, and which are unused. Pure. A secret's content is never shown,
 * nor anything derived from it.
 *
 * @param word secret or config
 */
public record PayloadsView(Summary summary, String word, Page<Row> payloads) implements PageView {

    public record Row(String name, Age changed, long version, UsedBy users) {}

    public static PayloadsView of(PageModel model, Kind kind, Query query) {
        String word = ObjectKey.word(kind);
        List<Row> rows = Payload.all(model.state(), kind)
                .map(payload -> new Row(
                        payload.name(),
                        model.age(payload.meta().getCreatedAt()),
                        Math.max(1, payload.version()),
                        payload.users(model.state())))
                .sorted(Comparator.comparing(Row::name))
                .toList();
        long unused = rows.stream().filter(row -> row.users().isNone()).count();
        String all = Words.count(rows.size(), word, word + "s");
        Summary summary = rows.isEmpty()
                ? new Summary(Mark.NEUTRAL, "There are no " + word + "s yet.", "", word + "s")
                : new Summary(
                        Mark.OK,
                        unused == 0 ? all + ", all in use." : all + ", " + unused + " not used.",
                        "",
                        word + "s");
        return new PayloadsView(
                summary,
                word,
                Page.of(rows, row -> row.name() + " " + row.users().text(), query));
    }

    /** With a capital letter. */
    public String title() {
        return word.equals("secret") ? "Secrets" : "Configs";
    }
}
