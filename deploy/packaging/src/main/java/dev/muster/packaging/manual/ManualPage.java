package dev.muster.packaging.manual;

import dev.muster.api.text.LetterCase;
import java.util.List;
import picocli.CommandLine.Model.OptionSpec;

/** One page, written from top to bottom in the language of man(7). */
final class ManualPage {

    private final StringBuilder text = new StringBuilder();

    /**
     * Begins a page.
     *
     * @param name words with hyphens between them, as in {@code muster-node-ls}
     * @param section the section of the manual: 1 for commands, 8 for daemons
     * @param summary a short description of the program, without a final full stop
     */
    ManualPage(String name, int section, String summary) {
        text.append(".TH \"%s\" %d \"\" \"Muster\"\n".formatted(LetterCase.upper(name), section));
        heading("Name");
        text.append(plain(name)).append(" \\- ").append(plain(summary)).append('\n');
    }

    ManualPage heading(String title) {
        text.append(".SH ").append(plain(LetterCase.upper(title))).append('\n');
        return this;
    }

    ManualPage paragraph(String words) {
        text.append(".PP\n").append(plain(words)).append('\n');
        return this;
    }

    /** Adds lines verbatim. */
    ManualPage lines(List<String> lines) {
        text.append(".nf\n");
        lines.forEach(line -> text.append(plain(line)).append('\n'));
        text.append(".fi\n");
        return this;
    }

    /** Adds a term with its meaning below it. */
    ManualPage term(String term, String meaning) {
        text.append(".TP\n\\fB").append(plain(term)).append("\\fR\n");
        text.append(plain(meaning)).append('\n');
        return this;
    }

    ManualPage options(List<OptionSpec> options) {
        for (OptionSpec option : options) {
            String value = option.arity().max() == 0 ? "" : " " + option.paramLabel();
            term(String.join(", ", option.names()) + value, String.join(" ", option.description()));
        }
        return this;
    }

    /** Escapes backslashes and a line's first character, and writes hyphens so that they can be copied into a shell. */
    private static String plain(String words) {
        String escaped = words.replace("\\", "\\e").replace("-", "\\-");
        return escaped.startsWith(".") || escaped.startsWith("'") ? "\\&" + escaped : escaped;
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
