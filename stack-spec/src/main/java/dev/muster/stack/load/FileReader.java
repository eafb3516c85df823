package dev.muster.stack.load;

import dev.muster.api.NamedFile;
import java.io.IOException;

/** Reads the files that a stack file names: env files, and contents of configs and secrets. */
@FunctionalInterface
public interface FileReader {

    /** The bytes of the file at an absolute path; at most one more than {@code max}, however large the file. */
    byte[] read(String path, int max) throws IOException;

    /** The same for a file of variables. */
    default byte[] envFile(String path, int max) throws IOException {
        return read(path, max);
    }

    /** The same for a file that is the content of the secret or config with this name in the cluster. */
    default byte[] content(NamedFile.Use use, String object, String path, int max) throws IOException {
        return read(path, max);
    }
}
