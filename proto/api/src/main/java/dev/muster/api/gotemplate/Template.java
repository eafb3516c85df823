package dev.muster.api.gotemplate;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A parsed template. Immutable; renderings are independent of each other. */
public final class Template {

    /** The maximum length of output that is shown to users, in characters. */
    private static final int MAX_SHOWN = 1 << 24;

    private final List<Node> nodes;

    private Template(List<Node> nodes) {
        this.nodes = nodes;
    }

    /**
     * Parses a template. Throws {@link TemplateFailure} if the text is malformed or uses unknown functions or
     * variables.
     *
     * @param functions functions that add to {@link GoFunctions} or override them
     */
    public static Template parse(String text, Map<String, TemplateFunction> functions) {
        return new Template(TemplateParser.parse(text, functions));
    }

    /**
     * Throws {@link TemplateFailure} if the value does not have what the template asks for.
     *
     * @param value null, boolean, number, text, list, map, or {@link Fields}
     */
    public String render(@Nullable Object value) {
        return render(value, MAX_SHOWN);
    }

    /**
     * Renders the template, and fails if the result has more than {@code most} characters or needs unreasonable work.
     */
    public String render(@Nullable Object value, int most) {
        return Rendering.text(nodes, value, most);
    }
}
