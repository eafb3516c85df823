package dev.muster.manager.dashboard.view.search;

import dev.muster.api.text.LetterCase;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.rpc.UserRole;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a search finds. The cost grows with the number of objects, without the tasks. Pure.
 *
 * @param more how many further results there are
 */
public record SearchView(String text, List<Hit> hits, int more) {
    private static final int MAX_HITS = 12;
    private static final int MAX_WORDS = 8;

    /** Finds names that contain each word of the text. Without a text, it offers the first services. */
    public static SearchView of(PageModel model, UserRole role, String text) {
        String wanted = LetterCase.lower(text);
        List<String> words =
                Stream.of(wanted.split("\\s+", -1)).limit(MAX_WORDS).toList();
        var index = new SearchIndex(model, role);
        var named = index.all(words).filter(hit -> hit.matches(words));
        List<Hit> found = Stream.concat(index.withId(text), named)
                .distinct()
                .sorted(Comparator.comparingInt(hit -> rank(hit, wanted)))
                .toList();
        int shown = Math.min(found.size(), MAX_HITS);
        return new SearchView(text, found.subList(0, shown), found.size() - shown);
    }

    private static int rank(Hit hit, String wanted) {
        String name = LetterCase.lower(hit.name());
        return name.equals(wanted) ? 0 : name.startsWith(wanted) ? 1 : 2;
    }
}
