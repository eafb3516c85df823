package dev.muster.manager.dashboard;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;

/** Reads forms from HTML, as a browser does. */
final class RenderedForm {
    private static final Pattern FIELD = Pattern.compile(
            "(?s)<input((?:[^>\"]|\"[^\"]*\")*)>|<select([^>]*)>(.*?)</select>|<textarea([^>]*)>\n(.*?)</textarea>");

    private RenderedForm() {}

    /** The first form that has this text in its start tag. */
    static String form(String html, String mark) {
        return first("(?s)(<form[^>]*" + Pattern.quote(mark) + ".*?</form>)", html);
    }

    /** What a browser would send. */
    static Map<String, String> fields(String html) {
        Map<String, String> fields = new LinkedHashMap<>();
        var field = FIELD.matcher(html.replaceAll("(?s)<template>.*?</template>", ""));
        while (field.find()) {
            String tag = field.group(1) != null ? field.group(1) : first("(<[^>]*>)", field.group());
            String value = field.group(1) != null
                    ? first(" value=\"([^\"]*)\"", tag).replace("\n", tag.contains("\"hidden\"") ? "\n" : "")
                    : field.group(2) != null ? selected(field.group(3)) : field.group(5);
            if (tag.contains(" name=")
                    && !tag.contains(" disabled")
                    && (!tag.contains("type=\"radio\"") || tag.contains(" checked"))) {
                fields.put(first(" name=\"([^\"]*)\"", tag), text(value));
            }
        }
        return fields;
    }

    private static String selected(String options) {
        return options.contains("<option selected>")
                ? first("<option selected>([^<]*)", options)
                : first("<option value=\"([^\"]*)\" selected", options);
    }

    static String text(String html) {
        return html.replace("&#34;", "\"")
                .replace("&#39;", "'")
                .replace("&lt;", "<")
                .replace("&gt;", ">")
                .replace("&amp;", "&");
    }

    private static String first(String pattern, String text) {
        var match = Pattern.compile(pattern).matcher(text);
        return match.find() ? match.group(1) : "";
    }
}
