package dev.muster.stack.document;

import dev.muster.api.text.FileText;
import java.util.Optional;

/** Reads a stack file or an env file with {@link FileText}, and reports another encoding as a problem. */
public final class SourceText {

    private SourceText() {}

    /** The text; empty if a problem was added. */
    public static Optional<String> decode(String file, byte[] bytes, Problems problems) {
        try {
            String text = FileText.decode(bytes);
            int lastLine = text.lastIndexOf('\n') + 1;
            // UTF-8 that was appended to UTF-16 is valid there. It reads as one word, which an env file takes for an
            // unset variable.
            if (FileText.isWide(bytes) && text.substring(lastLine).matches("\\P{ASCII}++")) {
                problems.add(
                        Position.after(file, text.substring(0, lastLine)),
                        "this line is in another encoding than the file's first bytes say",
                        "save the file as UTF-8");
                return Optional.empty();
            }
            return Optional.of(text);
        } catch (FileText.NotText failure) {
            problems.add(
                    Position.after(file, failure.before()),
                    "the text is not " + failure.encoding(),
                    "save the file as UTF-8");
            return Optional.empty();
        }
    }
}
