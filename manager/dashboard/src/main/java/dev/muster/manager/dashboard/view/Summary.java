package dev.muster.manager.dashboard.view;

import java.util.List;

/**
 * The summary at the top of a page: one sentence, and an explanation.
 *
 * @param mark the worst state on the page
 * @param title a short form, for the browser's tab
 */
public record Summary(Mark mark, String sentence, String more, String title) {
    /**
     * A page with further problems does not say that all is well. Trouble that is as bad stays first.
     *
     * @param several the sentence for more than one problem
     */
    Summary with(List<Problem> problems, String several) {
        if (problems.isEmpty()) {
            return this;
        }
        String added = problems.size() == 1
                ? problems.getFirst().name() + " " + problems.getFirst().text() + "."
                : several;
        Mark worst = problems.stream().anyMatch(problem -> problem.mark() == Mark.BAD) ? Mark.BAD : Mark.WARN;
        return mark == Mark.BAD || mark == worst
                ? new Summary(mark, sentence, (more + " " + added).strip(), title)
                : new Summary(worst, added, sentence, Words.count(problems.size(), "problem", "problems"));
    }
}
