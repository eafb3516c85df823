package dev.muster.manager.route;

import com.google.protobuf.ByteString;
import dev.muster.api.HostCertificate;
import dev.muster.api.Route;
import dev.muster.api.Secret;
import dev.muster.api.Service;
import dev.muster.api.ServiceSpec;
import dev.muster.api.Timestamps;
import dev.muster.api.network.RouteSyntax;
import dev.muster.api.text.FileText;
import dev.muster.api.text.SyntaxFailure;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.settings.ClusterSettings;
import dev.muster.pki.GivenCertificate;
import dev.muster.pki.Pem;
import dev.muster.pki.PkiFailure;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds and reads the secrets that routes name. A route always has a secret's newest version. Pure. */
public final class RouteSecrets {
    private static final int MAX_USERS = 1000;

    private RouteSecrets() {}

    /** The route with the full names of its secrets: a secret of the service's stack wins over another one. */
    public static Route resolved(Route route, ServiceSpec service, Function<String, Optional<Secret>> secrets) {
        var stack = service.getAnnotations().getLabelsOrDefault("com.docker.stack.namespace", "");
        UnaryOperator<String> full =
                name -> name.isEmpty() || secrets.apply(stack + "_" + name).isEmpty() ? name : stack + "_" + name;
        return route.toBuilder()
                .setTlsSecret(full.apply(route.getTlsSecret()))
                .setUsersSecret(full.apply(route.getUsersSecret()))
                .build();
    }

    public static Route resolved(ClusterState state, Route route) {
        var service = state.service(route.getServiceId()).orElse(Service.getDefaultInstance());
        return resolved(route, service.getSpec(), state::secretNamed);
    }

    /** The routes that use the secret, resolved. */
    public static List<Route> using(ClusterState state, String secret) {
        return state.routes().withSecrets().stream()
                .map(route -> resolved(state, route))
                .filter(route -> uses(route, secret))
                .toList();
    }

    /** The names of the services whose routes need the secret, except those with these ids, and of such settings. */
    public static List<String> userNames(ClusterState state, Secret secret, Set<String> except) {
        var name = secret.getSpec().getAnnotations().getName();
        var services = using(state, name).stream()
                .filter(route -> !except.contains(route.getServiceId()))
                .map(route -> RouteConflicts.isDashboard(route) ? "--dashboard-name" : route.getServiceName());
        var acme = RouteNodes.settings(state).getAcme();
        var settings = Stream.of(
                acme.getDnsSecret().equalsIgnoreCase(name) ? "--acme-dns-secret" : "",
                acme.getEabSecret().equalsIgnoreCase(name) ? "--acme-eab-secret" : "",
                ClusterSettings.urlFlag(state.cluster(), secret));
        return Stream.concat(services, settings.filter(flag -> !flag.isEmpty())).toList();
    }

    public static boolean uses(Route resolved, String secret) {
        return resolved.getTlsSecret().equalsIgnoreCase(secret)
                || resolved.getUsersSecret().equalsIgnoreCase(secret);
    }

    /** What keeps a resolved route from using its secrets. It quotes none of their content. */
    public static Optional<String> problem(Route route, Function<String, Optional<Secret>> secrets, Instant now) {
        return usersProblem(route, secrets)
                .or(() -> problem(route.getTlsSecret(), secrets, secret -> {
                    var pem = pem(secret);
                    if (!text(secret).contains("PRIVATE KEY")) {
                        throw new SyntaxFailure(
                                "it has no private key: put the chain and the key into it, both in PEM");
                    }
                    GivenCertificate.requireStrong(Pem.readCertificates(pem));
                    var _ = GivenCertificate.read(pem, pem, now);
                    var _ = certificate(secret, route.getHost());
                }));
    }

    static Optional<String> usersProblem(Route route, Function<String, Optional<Secret>> secrets) {
        return problem(route.getUsersSecret(), secrets, secret -> readUsers(secret, new HashMap<>()));
    }

    /** None if the secret cannot be used, so that nobody gets in. */
    static Map<String, String> users(ClusterState state, Route route) {
        var users = new TreeMap<String, String>();
        return problem(route.getUsersSecret(), state::secretNamed, secret -> readUsers(secret, users))
                        .isEmpty()
                ? users
                : Map.of();
    }

    static HostCertificate certificate(ClusterState state, Route route) {
        var found = HostCertificate.newBuilder();
        problem(
                        route.getTlsSecret(),
                        state::secretNamed,
                        secret -> found.mergeFrom(certificate(secret, route.getHost())))
                .ifPresent(found::setProblem);
        return found.build();
    }

    private static HostCertificate certificate(Secret secret, String host) {
        var pem = pem(secret);
        var key = Pem.readSigningKey(pem);
        var chain = GivenCertificate.chain(Pem.readCertificates(pem), key);
        var names = GivenCertificate.hostNames(chain.getFirst());
        var wildcard = host.replaceFirst("^[^.]+", "*");
        if (names.stream().noneMatch(name -> name.equalsIgnoreCase(host) || name.equalsIgnoreCase(wildcard))) {
            throw new SyntaxFailure("the certificate does not have " + host + " among its subject alternative names");
        }
        return HostCertificate.newBuilder()
                .setChainPemBytes(ByteString.copyFrom(Pem.certificates(chain)))
                .setKeyPemBytes(ByteString.copyFrom(Pem.privateKey(key)))
                .setIssuedAt(Timestamps.of(chain.getFirst().getNotBefore().toInstant()))
                .setExpiresAt(Timestamps.of(chain.getFirst().getNotAfter().toInstant()))
                .build();
    }

    private static Optional<String> problem(
            String name, Function<String, Optional<Secret>> secrets, Consumer<Secret> reader) {
        if (name.isEmpty()) {
            return Optional.empty();
        }
        var secret = secrets.apply(name);
        try {
            secret.ifPresent(reader);
            return secret.isPresent() ? Optional.empty() : Optional.of("secret not found: " + name);
        } catch (SyntaxFailure | PkiFailure e) {
            return Optional.of("secret " + name + ": " + e.getMessage());
        }
    }

    private static void readUsers(Secret secret, Map<String, String> users) {
        int number = 0;
        for (var line : text(secret).lines().map(String::strip).toList()) {
            number++;
            if (line.isEmpty() || line.startsWith("#")) {
                continue;
            }
            // A third field is a comment.
            var parts = line.split(":", 3);
            if (parts.length < 2 || !RouteSyntax.isUser(parts[0])) {
                throw new SyntaxFailure(
                        "line " + number + " is not NAME:HASH, with a name of ASCII letters, digits and . _ @ + -");
            }
            if (!RouteSyntax.isPasswordHash(parts[1])) {
                throw new SyntaxFailure("line " + number
                        + " needs a bcrypt hash with a cost of at most 7: create it with `htpasswd -nB NAME`");
            }
            if (users.put(parts[0], parts[1]) != null) {
                throw new SyntaxFailure("line " + number + " repeats the name of an earlier line");
            }
        }
        if (users.isEmpty() || users.size() > MAX_USERS) {
            throw new SyntaxFailure("it must have from 1 to " + MAX_USERS + " users, and has " + users.size());
        }
    }

    /** Files that are joined may lack their last line end. Pasted text may be indented. */
    private static byte[] pem(Secret secret) {
        return text(secret)
                .replace("-----BEGIN", "\n-----BEGIN")
                .lines()
                .map(String::strip)
                .collect(Collectors.joining("\n"))
                .getBytes(StandardCharsets.UTF_8);
    }

    /** Throws {@link SyntaxFailure} if the secret is no plain text. */
    public static String text(Secret secret) {
        if (secret.getSpec().hasTemplating()) {
            throw new SyntaxFailure("a route cannot use a template");
        }
        try {
            // A secret may be several files that were joined, each with its own byte-order mark.
            return FileText.decode(secret.getSpec().getData().toByteArray()).replace("\uFEFF", "");
        } catch (FileText.NotText failure) {
            throw new SyntaxFailure(String.valueOf(failure.getMessage()));
        }
    }
}
