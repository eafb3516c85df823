package dev.muster.worker.journal;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Stores one file for each of the node's own objects of one kind. The files stay when the node leaves its cluster. Any
 * thread, but one at a time per object.
 */
public final class Records<M extends Message> {
    private static final System.Logger LOG = System.getLogger(Records.class.getName());

    private final Path directory;
    private final Parser<M> parser;
    private final Function<M, String> key;

    /** @param key gives the name of an object's file */
    public Records(Path directory, Parser<M> parser, Function<M, String> key) {
        this.parser = parser;
        this.key = key;
        this.directory = directory;
    }

    /** A damaged file is skipped and stays on disk. */
    public List<M> all() {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (var files = Files.list(directory)) {
            return files.filter(file -> !file.toString().endsWith(".new"))
                    .flatMap(file -> read(file).stream())
                    .toList();
        } catch (IOException e) {
            throw new JournalFailure("could not list " + directory + ": " + e.getMessage(), e);
        }
    }

    private Optional<M> read(Path file) {
        try {
            return Optional.of(parser.parseFrom(new CheckedFile(file).read().orElseThrow()));
        } catch (InvalidProtocolBufferException | JournalFailure e) {
            LOG.log(System.Logger.Level.ERROR, "the object in {0} is not adopted: {1}", file, e.getMessage());
            return Optional.empty();
        }
    }

    public void save(M object) {
        try {
            Files.createDirectories(directory);
        } catch (IOException e) {
            throw new JournalFailure("could not create " + directory + ": " + e.getMessage(), e);
        }
        new CheckedFile(directory.resolve(key.apply(object))).replace(object.toByteArray());
    }

    public void delete(M object) {
        new CheckedFile(directory.resolve(key.apply(object))).delete();
    }
}
