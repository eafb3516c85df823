package dev.muster.manager.dashboard;

import com.google.protobuf.ByteString;
import dev.muster.api.NamedFile;
import dev.muster.manager.control.stack.StoredStack;
import dev.muster.manager.dashboard.view.deploy.StackInputsView.Source;
import dev.muster.stack.load.FileReader;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The files that the editor's stack files name: uploaded ones, and else those that the cluster keeps. It never reads a
 * disk. Confined to one reading.
 */
final class NamedFiles implements FileReader {
    /** The start of the field that has a file as base64. Its path follows. */
    static final String UPLOAD = "upload.";

    private final Form form;
    private final StoredStack stored;
    private final boolean missingIsEmpty;
    private final Map<String, Source> asked = new LinkedHashMap<>();

    /** @param missingIsEmpty lets the reading go on after a missing file, to find the others */
    NamedFiles(Form form, StoredStack stored, boolean missingIsEmpty) {
        this.form = form;
        this.stored = stored;
        this.missingIsEmpty = missingIsEmpty;
    }

    @Override
    public byte[] read(String path, int max) throws IOException {
        return content(NamedFile.Use.OTHER, "", path, max);
    }

    @Override
    public byte[] content(NamedFile.Use use, String object, String path, int max) throws IOException {
        Optional<ByteString> given = uploaded(form, path).map(ByteString::copyFrom);
        Optional<ByteString> content = given.or(() -> stored.file(use, object, path));
        if (content.isPresent()) {
            asked.putIfAbsent(path, given.isPresent() ? Source.GIVEN : Source.KEPT);
            return content.get()
                    .substring(0, Math.min(content.get().size(), max + 1))
                    .toByteArray();
        }
        asked.put(path, use == NamedFile.Use.OTHER ? Source.NONE : Source.NEEDED);
        if (missingIsEmpty) {
            return new byte[0];
        }
        throw new NoSuchFileException(path);
    }

    static Optional<byte[]> uploaded(Form form, String path) {
        String field = UPLOAD + path;
        return form.has(field) ? Optional.of(form.content(field, field)) : Optional.empty();
    }

    /** The files that were asked for, by path. A missing one may be needed although its source is NONE. */
    Map<String, Source> asked() {
        return asked;
    }
}
