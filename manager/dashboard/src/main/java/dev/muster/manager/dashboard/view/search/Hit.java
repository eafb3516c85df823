package dev.muster.manager.dashboard.view.search;

import dev.muster.api.text.LetterCase;
import dev.muster.manager.dashboard.view.NavItem;
import java.util.List;

/**
 * A search result.
 *
 * @param note what it is, and its state if that matters: {@code Node · down}
 * @param place the link of the side bar whose icon it has
 * @param keywords other words by which it is found
 */
public record Hit(String name, String note, String address, NavItem place, String keywords) {
    Hit(String name, String note, String address, NavItem place) {
        this(name, note, address, place, "");
    }

    Hit alsoFoundBy(String words) {
        return new Hit(name, note, address, place, words);
    }

    /** Whether each of these words in lower case is a part of the name, or begins a keyword. */
    boolean matches(List<String> words) {
        return words.stream()
                .allMatch(word -> LetterCase.lower(name).contains(word) || (" " + keywords).contains(" " + word));
    }
}
