package dev.muster.cli.output;

import dev.muster.api.gotemplate.GoFunctions;
import dev.muster.api.gotemplate.GoValues;
import dev.muster.api.gotemplate.Template;
import dev.muster.api.gotemplate.TemplateFailure;
import dev.muster.api.gotemplate.TemplateFunction;
import dev.muster.api.text.LetterCase;
import dev.muster.cli.json.Json;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The templates of {@code --format}, with the functions that Docker's commands add to those of Go. */
final class OutputTemplate {

    private static final Map<String, TemplateFunction> FUNCTIONS = Map.of(
            "json", TemplateFunction.of(1, values -> json(values.getFirst())),
            "lower", TemplateFunction.of(1, values -> LetterCase.lower(text(values, 0))),
            "upper", TemplateFunction.of(1, values -> LetterCase.upper(text(values, 0))),
            "title", TemplateFunction.of(1, values -> title(text(values, 0))),
            "split",
                    TemplateFunction.of(
                            2, values -> List.of(text(values, 0).split(Pattern.quote(text(values, 1)), -1))),
            "join", TemplateFunction.of(2, OutputTemplate::join),
            "pad", TemplateFunction.of(3, OutputTemplate::pad),
            "truncate", TemplateFunction.of(2, OutputTemplate::truncate));

    private OutputTemplate() {}

    /** Throws {@link TemplateFailure} if the text is not a valid template. */
    static Template parse(String text) {
        try {
            return Template.parse(text, FUNCTIONS);
        } catch (TemplateFailure failure) {
            throw new TemplateFailure("template parsing error: " + failure.getMessage());
        }
    }

    private static String json(@Nullable Object value) {
        return Json.compact(value instanceof Row row ? row.json() : DockerTypes.isNil(value) ? null : value);
    }

    private static String text(List<@Nullable Object> values, int index) {
        return GoValues.text(values.get(index));
    }

    private static String title(String text) {
        StringBuilder title = new StringBuilder();
        char before = ' ';
        for (int i = 0; i < text.length(); i++) {
            char letter = text.charAt(i);
            title.append(Character.isLetterOrDigit(before) ? letter : Character.toUpperCase(letter));
            before = letter;
        }
        return title.toString();
    }

    private static Object join(List<@Nullable Object> values) {
        List<?> items = values.getFirst() instanceof List<?> list ? list : List.of();
        return items.stream().map(GoValues::text).collect(Collectors.joining(text(values, 1)));
    }

    private static Object pad(List<@Nullable Object> values) {
        String text = text(values, 0);
        return text.isEmpty()
                ? text
                : " ".repeat(GoFunctions.whole(values.get(1))) + text + " ".repeat(GoFunctions.whole(values.get(2)));
    }

    private static Object truncate(List<@Nullable Object> values) {
        String text = text(values, 0);
        return text.substring(0, Math.min(text.length(), GoFunctions.whole(values.get(1))));
    }
}
