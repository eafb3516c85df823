package dev.muster.stack.document;

import dev.muster.api.text.FileText;
import java.util.Optional;

/** Reads a stack file or an env file with {@link FileText}, and reports another encoding as a problem. */
public final class SourceText {

    private SourceText() {}

    /** The text; empty if a problem was added. */
    public static Optional<String> decode(String file, byte[] bytes, Problems problems) {
        try {
            return Optional.of(FileText.decode(bytes));
        } catch (FileText.NotText failure) {
            problems.add(
                    Position.after(file, failure.before()),
                    "the text is not " + failure.encoding(),
                    "save the file as UTF-8");
            return Optional.empty();
        }
    }
}
