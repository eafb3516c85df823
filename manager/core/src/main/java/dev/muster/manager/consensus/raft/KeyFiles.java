package dev.muster.manager.consensus.raft;

import dev.muster.host.AtomicFiles;
import java.io.IOException;
import java.nio.file.Path;

/** The disk as a key ring sees it: after a crash, each step has happened completely or not at all. A boundary. */
interface KeyFiles {
    KeyFiles DISK = new KeyFiles() {
        @Override
        public void replace(Path file, byte[] content) throws IOException {
            AtomicFiles.replace(file, content);
        }

        @Override
        public void delete(Path file) throws IOException {
            AtomicFiles.delete(file);
        }
    };

    void replace(Path file, byte[] content) throws IOException;

    void delete(Path file) throws IOException;
}
