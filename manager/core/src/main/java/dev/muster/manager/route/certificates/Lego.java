package dev.muster.manager.route.certificates;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.muster.host.MemoryDirectory;
import dev.muster.host.Program;
import dev.muster.host.ProgramFailure;
import dev.muster.host.SearchPath;
import dev.muster.host.Tool;
import dev.muster.manager.route.RouteSecrets;
import dev.muster.pki.Pem;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.regex.Pattern;

/**
 * One order with the challenge DNS-01, made by the program lego. It gets the account's key and a signing request in a
 * directory in memory, which closing removes. One thread.
 */
final class Lego implements AutoCloseable {
    /** Debian reserves this id and systemd does not give it out, so no other process can read lego's files or environment. */
    static final int USER = 65_531;

    private static final Pattern INHERITED = Pattern.compile("(?i)(https?|no)_proxy|SSL_CERT_(FILE|DIR)");
    private static final Pattern LOG_TIME = Pattern.compile("(?m)^\\d{4}/\\d\\d/\\d\\d \\d\\d:\\d\\d:\\d\\d ");
    private static final Pattern RETRY_AFTER =
            Pattern.compile("retry after (\\d{4}-\\d\\d-\\d\\d)[ T](\\d\\d:\\d\\d:\\d\\d)( UTC|Z)");
    private static final int MAX_BYTES = 256 * 1024;

    private final OrderSettings settings;
    private final Map<String, String> daemon;
    private final Tool.Installed program;
    private final MemoryDirectory memory;
    private final Path directory;
    private final boolean root;

    private record Exit(int code, String output) {
        String lastMessage() {
            return List.of(LOG_TIME.split(output, -1)).getLast().replaceFirst("(?s).*domains had a problem:", "");
        }
    }

    /** @param daemon the daemon's environment */
    Lego(OrderSettings settings, Map<String, String> daemon) throws IOException {
        this.settings = settings;
        this.daemon = daemon;
        try {
            this.program = Tool.LEGO.require(SearchPath.of(daemon));
        } catch (ProgramFailure e) {
            throw new OrderFailure(OrderFailure.Kind.TEMPORARY, e.getMessage() + ", on every manager");
        }
        this.memory = new MemoryDirectory("lego");
        this.directory = memory.path();
        this.root = Files.getAttribute(directory, "unix:uid").equals(0);
    }

    DnsVariables variables() throws IOException {
        var help = run(List.of("dnshelp", "--code=" + settings.acme().getDnsProvider()), Map.of());
        if (help.code() != 0) {
            throw new OrderFailure(
                    OrderFailure.Kind.TEMPORARY, "lego ended with status " + help.code() + ": " + help.lastMessage());
        }
        return new DnsVariables(
                settings.dnsSecret().map(RouteSecrets::text).orElse(""),
                settings.acme().getDnsProvider(),
                help.output());
    }

    /** @param request in DER */
    List<X509Certificate> order(DnsVariables variables, PrivateKey accountKey, byte[] request) throws IOException {
        // The account exists, so the address only names files.
        var email = settings.acme().getEmail().replace('/', '_');
        var server = URI.create(settings.url()).getAuthority().replace(':', '_');
        var keys = Files.createDirectories(directory.resolve("accounts", server, email, "keys"));
        Files.write(keys.resolve(email + ".key"), Pem.ecPrivateKey(accountKey));
        // With this file, lego looks the account up by its key. It then needs no values for --eab.
        Files.writeString(keys.resolveSibling("account.json"), "{\"email\": \"" + email + "\"}");
        var environment = new HashMap<>(variables.environment());
        if (!settings.acme().getRootPem().isEmpty()) {
            environment.put(
                    "LEGO_CA_CERTIFICATES",
                    Files.writeString(
                                    directory.resolve("root.pem"),
                                    settings.acme().getRootPem())
                            .toString());
        }
        var arguments = new ArrayList<>(variables.options());
        arguments.addAll(List.of(
                "--accept-tos",
                "--eab",
                "--server=" + settings.url(),
                "--email=" + email,
                "--csr=" + Files.write(directory.resolve("request.der"), request),
                "--dns=" + settings.acme().getDnsProvider(),
                "--filename=issued",
                "run"));
        if (root) {
            for (var file : memory.files()) {
                Files.setAttribute(file, "unix:uid", USER);
            }
        }
        var exit = run(arguments, environment);
        if (exit.code() != 0) {
            // lego ends with the same status for all failures, so only its words tell them apart.
            var last = exit.lastMessage();
            throw new OrderFailure(
                    OrderFailure.Kind.REFUSED,
                    last.contains("unrecognized DNS provider")
                            ? "this lego was built without " + settings.acme().getDnsProvider()
                                    + ": put a release of lego 4 into /usr/local/bin on every manager"
                            : "lego ended with status " + exit.code() + ": "
                                    + variables.hiddenIn(last).strip() + variables.hint(),
                    retryAfter(last));
        }
        try (var chain =
                Files.newInputStream(directory.resolve("certificates/issued.crt"), LinkOption.NOFOLLOW_LINKS)) {
            return Pem.readCertificates(chain.readNBytes(MAX_BYTES));
        }
    }

    /** lego does not pass on the header Retry-After, but Let's Encrypt has the time in its text too. */
    static Instant retryAfter(String message) {
        var time = RETRY_AFTER.matcher(message);
        try {
            return time.find() ? Instant.parse(time.group(1) + "T" + time.group(2) + "Z") : Instant.EPOCH;
        } catch (DateTimeParseException _) {
            return Instant.EPOCH;
        }
    }

    private Exit run(List<String> arguments, Map<String, String> variables) {
        var all = new ArrayList<>(List.of("--path=" + directory));
        all.addAll(arguments);
        var inherited = new HashMap<>(daemon);
        inherited.keySet().removeIf(INHERITED.asMatchPredicate().negate());
        var output = new ByteArrayOutputStream();
        try {
            int code = new Program(program.file().toString(), all)
                    .directory(Path.of("/"))
                    .environment(inherited)
                    .environment(variables)
                    .confine(root ? OptionalInt.of(USER) : OptionalInt.empty())
                    .mergeErrors()
                    .capture(output, MAX_BYTES)
                    .code();
            return new Exit(code, output.toString(UTF_8));
        } catch (ProgramFailure e) {
            throw new OrderFailure(OrderFailure.Kind.TEMPORARY, String.valueOf(e.getMessage()));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new OrderFailure(OrderFailure.Kind.REFUSED, "lego did not finish in time");
        }
    }

    @Override
    public void close() throws IOException {
        memory.close();
    }
}
