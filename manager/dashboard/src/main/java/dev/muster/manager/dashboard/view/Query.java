package dev.muster.manager.dashboard.view;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The query parameters of an address. They determine everything that a page shows, so that users can share addresses.
 */
public record Query(SortedMap<String, String> values) {

    /** Empty if it is not there. */
    public String text(String name) {
        return values.getOrDefault(name, "").strip();
    }

    /** A page's number, from 1. */
    public int page() {
        String number = text("page");
        return number.matches("[0-9]{1,6}") ? Integer.parseInt(number) : 1;
    }

    /** The parameters that a page does not know. The page lists them instead of ignoring them. */
    public List<String> unknownTo(Set<String> known) {
        return values.keySet().stream().filter(name -> !known.contains(name)).toList();
    }

    /**
     * The address of the same page with one parameter changed and the page number reset. An empty value removes the
     * parameter.
     */
    public String with(String name, String value) {
        var changed = new TreeMap<>(values);
        changed.remove("page");
        changed.put(name, value);
        return "?"
                + changed.entrySet().stream()
                        .filter(entry -> !entry.getValue().isBlank())
                        .map(entry -> encoded(entry.getKey()) + "=" + encoded(entry.getValue()))
                        .collect(Collectors.joining("&"));
    }

    public static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}
