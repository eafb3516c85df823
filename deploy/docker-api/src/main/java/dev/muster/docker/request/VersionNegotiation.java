package dev.muster.docker.request;

import dev.muster.http.Exchange;
import dev.muster.http.Handler;
import dev.muster.http.HttpFailure;
import java.io.IOException;
import java.util.Arrays;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The parts that all calls of the Docker-compatible API share: an optional {@code /vMAJOR.MINOR} before the path, and
 * the headers for version negotiation, which errors have too. Forwards the call without the prefix. Responses always
 * have the format of the newest version.
 */
public final class VersionNegotiation implements Handler {
    /** The newest version served; newer clients downgrade to it. */
    public static final String NEWEST = "1.51";

    public static final String OLDEST = "1.24";
    private static final String VERSION_HEADER = "Api-Version";
    private static final Pattern PREFIX = Pattern.compile("/v(\\d{1,3})\\.(\\d{1,3})(/.*)");

    /** Paths that were added after the oldest version, with the version that added them. */
    private static final Map<Pattern, String> FIRST_VERSIONS = Map.of(
            Pattern.compile("/secrets(/.*)?"), "1.25",
            Pattern.compile("/(services|tasks)/[^/]+/logs"), "1.29",
            Pattern.compile("/configs(/.*)?"), "1.30",
            Pattern.compile("/distribution/.*"), "1.30");

    private final Handler inner;
    private final String serverVersion;

    public VersionNegotiation(Handler inner, String serverVersion) {
        this.inner = inner;
        this.serverVersion = DockerVersion.of(serverVersion);
    }

    @Override
    public void handle(Exchange exchange) throws IOException {
        exchange.responseHeader(VERSION_HEADER, NEWEST)
                .responseHeader("Ostype", "linux")
                .responseHeader("Docker-Experimental", "false")
                .responseHeader("Server", "Docker/" + serverVersion + " (linux)");
        Matcher prefix = PREFIX.matcher(exchange.path());
        if (!prefix.matches()) {
            inner.handle(exchange.at(exchange.path(), Map.of(DockerRequest.API_VERSION, NEWEST)));
            return;
        }
        String version = Integer.parseInt(prefix.group(1)) + "." + Integer.parseInt(prefix.group(2));
        if (isOlder(version, OLDEST)) {
            throw new HttpFailure(
                    400,
                    "client version " + version + " is too old. Minimum supported API version is " + OLDEST
                            + ", please upgrade your client to a newer version");
        }
        if (isOlder(NEWEST, version)) {
            throw new HttpFailure(
                    400, "client version " + version + " is too new. Maximum supported API version is " + NEWEST);
        }
        String path = prefix.group(3);
        FIRST_VERSIONS.forEach((call, first) -> {
            if (call.matcher(path).matches() && isOlder(version, first)) {
                throw new HttpFailure(400, exchange.method() + " " + path + " requires minimum API version " + first);
            }
        });
        inner.handle(exchange.at(path, Map.of(DockerRequest.API_VERSION, version)));
    }

    static boolean isOlder(String version, String than) {
        return Arrays.compare(numbers(version), numbers(than)) < 0;
    }

    private static int[] numbers(String version) {
        return Stream.of(version.split("\\.", 2)).mapToInt(Integer::parseInt).toArray();
    }
}
