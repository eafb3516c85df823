package dev.muster.api.log;

import dev.muster.api.Driver;
import java.util.List;
import java.util.Optional;

/**
 * The parsed log settings of a service. Nodes apply them, and managers use them to refuse settings that no node could
 * apply. Pure.
 */
public sealed interface LogSettings {

    List<String> DRIVERS = List.of("fluentd", "gelf", "journald", "json-file", "local", "none", "syslog");

    /** No log is kept, so options have no effect. */
    record Discarded() implements LogSettings {}

    /**
     * Lines are kept in rotated files on the node, as with every driver except {@code none}.
     *
     * @param labels the labels of the container that are added to each line
     * @param variables the environment variables that are added to each line
     * @param tag a template whose expansion is added to each line; empty: none
     * @param target the server to which the lines are sent from the files
     */
    record InFiles(
            Rotation rotation, KeySelection labels, KeySelection variables, String tag, Optional<LogTarget> target)
            implements LogSettings {}

    /**
     * The limits of the files.
     *
     * @param maxSizeBytes the size of one file, before compression
     * @param maxFiles the number of files, including the one being written
     */
    record Rotation(long maxSizeBytes, int maxFiles, boolean compress) {}

    /** The settings are invalid, for the given reason. */
    record Invalid(String problem) implements LogSettings {}

    /** A driver without a name is json-file. */
    static String name(Driver driver) {
        return driver.getName().isEmpty() ? "json-file" : driver.getName();
    }

    /** Uses the node's driver if none is named. The node's options apply only to the node's driver. */
    static Driver onNode(Driver asked, Driver nodes) {
        return asked.getName().isEmpty() || asked.getName().equals(name(nodes))
                ? nodes.toBuilder().mergeFrom(asked).build()
                : asked;
    }

    static LogSettings of(Driver driver) {
        try {
            return LogDrivers.read(name(driver), driver.getOptionsMap());
        } catch (IllegalArgumentException e) {
            return new Invalid(String.valueOf(e.getMessage()));
        }
    }
}
