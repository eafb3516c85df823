package dev.muster.manager.dashboard.view;

import dev.muster.manager.monitoring.health.Mark;
import dev.muster.manager.text.Words;
import java.util.List;

/**
 * The summary at the top of a page: one sentence, and an explanation.
 *
 * @param mark the worst state on the page
 * @param title a short form, for the browser's tab
 */
public record Summary(Mark mark, String sentence, String more, String title) {
    /**
     * A page with further problems does not say that all is well. The worst thing comes first.
     *
     * @param problems worst first
     */
    public Summary with(List<Problem> problems) {
        if (problems.isEmpty()) {
            return this;
        }
        var worst = problems.getFirst();
        var headline = worst.name() + " " + worst.text();
        var added = headline + ".";
        return mark == Mark.BAD || mark == worst.mark()
                ? new Summary(
                        mark,
                        sentence,
                        (sentence + more).contains(headline) ? more : (more + " " + added).strip(),
                        title)
                : new Summary(
                        worst.mark(),
                        added,
                        (further(problems.size() - 1) + " " + sentence).strip(),
                        Words.count(problems.size(), "problem", "problems"));
    }

    public static String further(long problems) {
        return problems == 0
                ? ""
                : problems == 1 ? "There is 1 more problem." : "There are " + problems + " more problems.";
    }
}
