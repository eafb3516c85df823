package dev.muster.manager.dashboard.session;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Names a browser by its {@code User-Agent} header. No text of the header gets into the name. Pure. */
final class Browsers {
    /** Most browsers also name those after them here. */
    private static final List<Map.Entry<String, String>> BROWSERS = List.of(
            Map.entry("Edg", "Edge"),
            Map.entry("OPR/", "Opera"),
            Map.entry("Firefox/", "Firefox"),
            Map.entry("FxiOS/", "Firefox"),
            Map.entry("Chrome/", "Chrome"),
            Map.entry("CriOS/", "Chrome"),
            Map.entry("Safari/", "Safari"),
            Map.entry("curl/", "curl"));

    private static final List<Map.Entry<String, String>> SYSTEMS = List.of(
            Map.entry("Android", "Android"),
            Map.entry("iPhone", "iOS"),
            Map.entry("iPad", "iOS"),
            Map.entry("Windows", "Windows"),
            Map.entry("Mac OS", "macOS"),
            Map.entry("CrOS", "ChromeOS"),
            Map.entry("Linux", "Linux"));

    private Browsers() {}

    static String name(String header) {
        return first(BROWSERS, header).orElse("unknown browser")
                + first(SYSTEMS, header).map(system -> " on " + system).orElse("");
    }

    private static Optional<String> first(List<Map.Entry<String, String>> names, String header) {
        return names.stream()
                .filter(name -> header.contains(name.getKey()))
                .map(Map.Entry::getValue)
                .findFirst();
    }
}
