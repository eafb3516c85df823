package dev.muster.manager.dashboard.view;

import dev.muster.api.text.LetterCase;
import java.util.List;
import java.util.function.Function;

/**
 * One page of a long list, with its filter. The page number and the filter are in the page's address.
 *
 * @param found the number of rows that match the filter
 * @param number the page number, starting at 1
 */
public record Page<T>(List<T> rows, int found, int number, String filter) {
    private static final int ROWS = 100;

    /** The page that the query asks for. The filter searches the {@code text} of each row. */
    public static <T> Page<T> of(List<T> all, Function<T, String> text, Query query) {
        String wanted = LetterCase.lower(query.text("q"));
        List<T> found = wanted.isEmpty()
                ? all
                : all.stream()
                        .filter(one -> LetterCase.lower(text.apply(one)).contains(wanted))
                        .toList();
        return of(found, query.text("q"), query.page());
    }

    public static <T> Page<T> of(List<T> found, String filter, int number) {
        int last = Math.max(1, (found.size() + ROWS - 1) / ROWS);
        int shown = Math.clamp(number, 1, last);
        int from = (shown - 1) * ROWS;
        return new Page<>(found.subList(from, Math.min(found.size(), from + ROWS)), found.size(), shown, filter);
    }

    /** The same page with other rows. Only the rows that are shown are computed. */
    public <R> Page<R> map(Function<T, R> row) {
        return new Page<>(rows.stream().map(row).toList(), found, number, filter);
    }

    public boolean hasNext() {
        return number * ROWS < found;
    }
}
