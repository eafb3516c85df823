package dev.muster.cli.transport;

import dev.muster.api.FeatureLevel;
import java.util.Arrays;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Refuses a daemon from before the last release, so that no command has to ask what its daemon supports. Pure. */
final class DaemonVersion {
    /** Muster's version follows that of Docker whose API it serves. Development builds name only their own. */
    private static final Pattern SERVER =
            Pattern.compile("Docker/(?:[\\d.]+\\+muster\\.|(?=0\\.))(\\d{1,4}\\.\\d{1,4}\\.\\d{1,4})");

    private DaemonVersion() {}

    /** @param server the header {@code Server} of a response */
    static void check(DaemonAddress address, String server) {
        var found = SERVER.matcher(server);
        if (found.lookingAt() && Arrays.compare(numbers(found.group(1)), numbers(FeatureLevel.PREVIOUS_RELEASE)) < 0) {
            throw new UnreachableFailure(
                    FeatureLevel.tooOld("the daemon at " + address + " (version " + found.group(1) + ")"));
        }
    }

    private static int[] numbers(String version) {
        return Stream.of(version.split("\\.", 3)).mapToInt(Integer::parseInt).toArray();
    }
}
