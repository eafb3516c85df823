package dev.muster.cli.system;

import dev.muster.api.image.Architectures;
import java.io.IOException;
import java.io.InputStream;
import java.util.Properties;

/** The build that this program came from. A value that the build did not provide is {@code unknown}. */
record Build(String version, String commit, String time, String platform) {

    private static final String UNKNOWN = "unknown";

    static Build ofThisProgram() {
        Properties properties = new Properties();
        try (InputStream stream = Build.class.getResourceAsStream("build.properties")) {
            if (stream != null) {
                properties.load(stream);
            }
        } catch (IOException _) {
            // Unlikely, since a jar that runs is readable. A missing version is no reason to fail.
        }
        return new Build(
                property(properties, "version"),
                property(properties, "commit"),
                property(properties, "time"),
                "linux/" + Architectures.ofThisMachine());
    }

    private static String property(Properties properties, String name) {
        String value = properties.getProperty(name, UNKNOWN);
        return value.startsWith("${") || value.isBlank() ? UNKNOWN : value;
    }
}
