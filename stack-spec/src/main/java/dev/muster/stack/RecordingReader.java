package dev.muster.stack;

import com.google.protobuf.ByteString;
import dev.muster.api.NamedFile;
import dev.muster.stack.load.FileReader;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Remembers the files that were read. Of a secret or config it remembers only the name. Confined to one reading. */
final class RecordingReader implements FileReader {
    private final FileReader files;
    private final Set<NamedFile> read = new LinkedHashSet<>();

    RecordingReader(FileReader files) {
        this.files = files;
    }

    @Override
    public byte[] read(String path, int max) throws IOException {
        return recorded(path, files.read(path, max));
    }

    @Override
    public byte[] envFile(String path, int max) throws IOException {
        return recorded(path, files.envFile(path, max));
    }

    private byte[] recorded(String path, byte[] bytes) {
        read.add(NamedFile.newBuilder()
                .setPath(path)
                .setContent(ByteString.copyFrom(bytes))
                .build());
        return bytes;
    }

    @Override
    public byte[] content(NamedFile.Use use, String object, String path, int max) throws IOException {
        byte[] bytes = files.content(use, object, path, max);
        read.add(NamedFile.newBuilder()
                .setPath(path)
                .setUse(use)
                .setObject(object)
                .build());
        return bytes;
    }

    List<NamedFile> files() {
        return List.copyOf(read);
    }
}
