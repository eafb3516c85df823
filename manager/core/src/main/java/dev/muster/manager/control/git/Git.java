package dev.muster.manager.control.git;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.muster.api.Durations;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Asks git servers. Blocks; any thread. Methods throw {@link GitFailure}.
 *
 * @param environment the daemon's, for its PATH, proxies and authorities
 * @param timeout for all that is done with one commit
 * @param maxBytes of one commit, as the server packs it
 */
public record Git(Map<String, String> environment, InstantSource clock, Duration timeout, long maxBytes)
        implements GitServers {
    /** Short, so that a server that hangs does not keep other repositories waiting. */
    private static final Duration HEAD_TIMEOUT = Duration.ofSeconds(30);

    private static final int SHA1_DIGITS = 40;
    private static final int MAX_REFS_BYTES = 1 << 20;

    public Git(Map<String, String> environment, InstantSource clock) {
        this(environment, clock, Duration.ofMinutes(2), 64 << 20);
    }

    @Override
    public String head(Remote remote) {
        return find(remote).commit();
    }

    /** The full name, such as {@code refs/tags/v1}, if the remote names a tag. Fetches nothing. */
    public Optional<String> tag(Remote remote) {
        return Optional.of(find(remote).ref()).filter(ref -> ref.startsWith(Remote.TAGS));
    }

    private record Head(String ref, String commit) {}

    private Head find(Remote remote) {
        try (var sandbox = new Sandbox(this, remote, Durations.min(timeout, HEAD_TIMEOUT))) {
            return find(sandbox, remote);
        }
    }

    private static Head find(Sandbox sandbox, Remote remote) {
        var arguments = Stream.concat(Stream.of("ls-remote", "--", remote.url()), remote.refs().stream());
        var lines = new String(sandbox.run("", MAX_REFS_BYTES, arguments.toArray(String[]::new)), UTF_8)
                .lines()
                .toList();
        return remote.refs().stream()
                .flatMap(ref -> lines.stream()
                        .filter(line -> line.matches("\\p{XDigit}{40,64}\t" + Pattern.quote(ref)))
                        .map(line -> new Head(ref.replace("^{}", ""), line.substring(0, line.indexOf('\t')))))
                .findFirst()
                .orElseThrow(() -> new GitFailure(
                        remote.url() + " has no " + remote.branchInWords() + ": specify another with --branch"));
    }

    @Override
    public <T> T read(Remote remote, Function<Commit, T> reader) {
        try (var sandbox = new Sandbox(this, remote, timeout)) {
            var head = find(sandbox, remote);
            var format = head.commit().length() == SHA1_DIGITS ? "sha1" : "sha256";
            sandbox.run("", 0, "init", "--quiet", "--bare", "--template=", "--object-format=" + format);
            sandbox.run(
                    "",
                    0,
                    "fetch",
                    "--quiet",
                    "--depth=1",
                    "--no-tags",
                    "--no-auto-gc",
                    "--",
                    remote.url(),
                    head.ref());
            var commit = sandbox.run("", MAX_REFS_BYTES, "rev-parse", "--verify", "FETCH_HEAD^{commit}");
            return reader.apply(new Checkout(sandbox, new String(commit, UTF_8).strip()));
        }
    }
}
