package dev.muster.worker.log;

import dev.muster.api.Driver;
import dev.muster.api.log.LogSettings;
import dev.muster.api.log.LogTarget;
import dev.muster.worker.log.ship.LogOrigin;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Properties;

/** How one container's log is written and sent. It is kept in the log's directory, for the next process. */
record LogRecipe(Driver driver, LogSettings.Rotation rotation, LogOrigin origin) {

    /** A file must hold at least the longest line. */
    private static final long MIN_SIZE_BYTES = 256 << 10;

    private static final String SIZE = "max-size-bytes";
    private static final String FILES = "max-files";
    private static final String COMPRESS = "compress";
    private static final String DRIVER = "driver";
    private static final String OPTION = "option.";

    /** Throws {@link LogFailure} for invalid options. */
    static LogRecipe of(Driver driver, LogOrigin origin) {
        var rotation = switch (LogSettings.of(driver)) {
            case LogSettings.InFiles kept -> kept.rotation();
            case LogSettings.Discarded _ -> new LogSettings.Rotation(0, 1, false);
            case LogSettings.Invalid(String problem) -> throw new LogFailure(LogFailure.Kind.INVALID, problem);
        };
        return new LogRecipe(driver, rotation, origin);
    }

    long maxSizeBytes() {
        return Math.max(MIN_SIZE_BYTES, rotation.maxSizeBytes());
    }

    /** Whether lines are stored. If not, the output goes only to attached clients. */
    boolean keepsLines() {
        return !driver.getName().equals("none");
    }

    Optional<LogTarget> target() {
        return LogSettings.of(driver) instanceof LogSettings.InFiles kept ? kept.target() : Optional.empty();
    }

    static Path file(Path directory) {
        return directory.resolve("options");
    }

    /** Uses defaults for values that the file lacks. */
    static LogRecipe load(Path directory) throws IOException {
        var text = new Properties();
        try (var in = Files.newBufferedReader(file(directory))) {
            text.load(in);
        }
        var driver = Driver.newBuilder().setName(text.getProperty(DRIVER, ""));
        text.stringPropertyNames().stream()
                .filter(key -> key.startsWith(OPTION))
                .forEach(key -> driver.putOptions(key.substring(OPTION.length()), text.getProperty(key)));
        var rotation = new LogSettings.Rotation(
                Long.parseLong(text.getProperty(SIZE, "10485760")),
                Integer.parseInt(text.getProperty(FILES, "3")),
                Boolean.parseBoolean(text.getProperty(COMPRESS)));
        return new LogRecipe(driver.build(), rotation, LogOrigin.from(text));
    }

    void save(Path directory) throws IOException {
        var text = new Properties();
        text.setProperty(DRIVER, LogSettings.name(driver));
        text.setProperty(SIZE, Long.toString(rotation.maxSizeBytes()));
        text.setProperty(FILES, Integer.toString(rotation.maxFiles()));
        text.setProperty(COMPRESS, Boolean.toString(rotation.compress()));
        driver.getOptionsMap().forEach((key, value) -> text.setProperty(OPTION + key, value));
        origin.saveTo(text);
        try (var out = Files.newBufferedWriter(file(directory))) {
            text.store(out, null);
        }
    }
}
