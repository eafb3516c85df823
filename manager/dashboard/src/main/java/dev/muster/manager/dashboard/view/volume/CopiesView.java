package dev.muster.manager.dashboard.view.volume;

import dev.muster.api.CopyStatus;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.dashboard.view.PageText;
import dev.muster.manager.storage.BackupStatus;
import dev.muster.manager.text.Age;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** What would be lost with a host, or with all hosts, as {@code muster backup status} shows it. Pure. */
public record CopiesView(Row state, List<Row> volumes) {

    private static final int MAX_ROWS = 500;

    /** The link is empty unless the data has a page. */
    public record Row(
            String name,
            String link,
            String node,
            String otherNode,
            Optional<Age> otherNodeAt,
            Optional<Age> outsideAt,
            List<String> problems,
            List<String> notes) {}

    /** @param shown whether a name is among those of the page */
    static CopiesView of(PageModel model, Predicate<String> shown) {
        var status = BackupStatus.of(model.state(), model.now());
        return new CopiesView(
                row(model, status.getState(), "/settings#backups"),
                status.getVolumesList().stream()
                        .filter(one -> one.getName().startsWith("/") || shown.test(one.getName()))
                        .limit(MAX_ROWS)
                        .map(one -> row(model, one, one.getName().startsWith("/") ? "" : "/volumes/" + one.getName()))
                        .toList());
    }

    private static Row row(PageModel model, CopyStatus status, String link) {
        return new Row(
                status.getName(),
                link,
                status.getNode(),
                status.getOtherNode(),
                status.hasOtherNodeAt() ? Optional.of(model.age(status.getOtherNodeAt())) : Optional.empty(),
                status.hasOutsideAt() ? Optional.of(model.age(status.getOutsideAt())) : Optional.empty(),
                status.getProblemsList().stream().map(PageText::of).toList(),
                status.getNotesList().stream().map(PageText::of).toList());
    }

    public List<Row> rows() {
        return Stream.concat(Stream.of(state), volumes.stream()).toList();
    }
}
