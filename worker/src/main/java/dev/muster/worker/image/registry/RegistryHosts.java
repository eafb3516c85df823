package dev.muster.worker.image.registry;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.toml.TomlMapper;
import dev.muster.api.Durations;
import dev.muster.api.text.LetterCase;
import dev.muster.dial.HttpDialer;
import dev.muster.worker.image.ImageFailure;
import dev.muster.worker.image.registry.RegistryEndpoint.Capability;
import dev.muster.worker.image.registry.RegistryEndpoint.ClientKey;
import dev.muster.worker.image.registry.RegistryEndpoint.TlsSettings;
import java.io.IOException;
import java.net.URI;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the endpoints of a registry. Reads containerd's certs.d/HOST/hosts.toml, or the certificates alone as Docker
 * keeps them in certs.d/HOST (*.crt, and *.cert with *.key). The files are read at each use, so changes apply
 * immediately. The mirrors come in the file's order, the registry itself last. A registry on the loopback interface
 * needs no configuration: it is tried with https, then with plain http.
 */
public final class RegistryHosts {
    /** A token (RFC 9110, 5.6.2), except the headers that the HTTP client controls. */
    private static final Pattern HEADER_NAME = Pattern.compile(
            "(?i)(?!(connection|content-length|expect|transfer-encoding|upgrade)$)[\\w!#$%&'*+.^`|~-]+");

    private static final Pattern HEADER_VALUE = Pattern.compile("[\\t\\x20-\\x7e\\x80-\\xff]*");

    private static final Set<String> ENDPOINT_KEYS =
            Set.of("capabilities", "ca", "client", "skip_verify", "override_path", "header", "dial_timeout");

    /** Registries whose host differs from the name in image references. */
    private static final Map<String, String> REAL_HOSTS =
            Map.of("docker.io", "registry-1.docker.io", "index.docker.io", "registry-1.docker.io");

    /** Docker's rule: loopback traffic does not leave the host, so neither TLS nor a trusted certificate is needed. */
    private static final Pattern LOOPBACK = Pattern.compile("(localhost|127(\\.\\d{1,3}){3}|\\[::1])(:\\d+)?");

    /** The directory for all registries that have none of their own. */
    private static final String DEFAULT = "_default";

    private final RegistrySettings settings;

    /** @param directory such as /etc/containerd/certs.d; need not exist */
    public RegistryHosts(Path directory) {
        this(RegistrySettings.of(directory));
    }

    public RegistryHosts(RegistrySettings settings) {
        this.settings = settings;
    }

    RegistrySettings settings() {
        return settings;
    }

    Path directory() {
        return settings.hostsDirectory();
    }

    /** The endpoints to try, in order; at least one. Throws {@link ImageFailure} of kind CONFIGURATION. */
    List<RegistryEndpoint> endpoints(String registry) {
        Optional<Path> found = configured(registry);
        Optional<Path> file = found.map(own -> own.resolve("hosts.toml")).filter(Files::exists);
        try {
            return file.isPresent() ? read(registry, file.get()) : asDockerHasThem(registry);
        } catch (IOException e) {
            throw new ImageFailure(
                    ImageFailure.Kind.CONFIGURATION,
                    "cannot read the configuration of registry " + registry + " in " + found.orElse(directory()) + ": "
                            + e.getMessage(),
                    e);
        }
    }

    private List<RegistryEndpoint> asDockerHasThem(String registry) throws IOException {
        List<RegistryEndpoint> result = new ArrayList<>();
        if (REAL_HOSTS.containsKey(registry)) {
            for (String mirror : settings.hubMirrors()) {
                URI base = base(directory(), mirror, false);
                result.add(new RegistryEndpoint(
                        base,
                        false,
                        EnumSet.of(Capability.PULL, Capability.RESOLVE),
                        Map.of(),
                        tls(base.getAuthority())));
            }
        }
        TlsSettings tls = tls(registry);
        result.add(standard("https", registry, tls));
        if (tls.skipVerify()) {
            result.add(standard("http", registry, tls));
        }
        return result;
    }

    private TlsSettings tls(String host) throws IOException {
        Optional<Path> found = configured(host);
        TlsSettings own = found.isPresent() ? certificates(found.get()) : TlsSettings.DEFAULT;
        boolean unverified = settings.isInsecure(host)
                || (found.isEmpty() && LOOPBACK.matcher(host).matches());
        return new TlsSettings(own.authorities(), own.clientKeys(), unverified);
    }

    private Optional<Path> configured(String registry) {
        return Stream.of(ownFolder(registry), directory().resolve(DEFAULT))
                .filter(Files::isDirectory)
                .findFirst();
    }

    /** It need not exist. "HOST:PORT" may also be written "HOST_PORT_", which comes first, as in containerd. */
    Path ownFolder(String registry) {
        Path withoutColon = directory().resolve(registry.replaceFirst(":([^:]*)$", "_$1_"));
        return Files.isDirectory(withoutColon) ? withoutColon : directory().resolve(registry);
    }

    private static RegistryEndpoint standard(String scheme, String registry, TlsSettings tls) {
        String host = REAL_HOSTS.getOrDefault(registry, registry);
        return new RegistryEndpoint(
                URI.create(scheme + "://" + host + "/v2"), true, EnumSet.allOf(Capability.class), Map.of(), tls);
    }

    private static TlsSettings certificates(Path directory) throws IOException {
        List<Path> authorities = new ArrayList<>();
        List<ClientKey> keys = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
            for (Path file : files) {
                String name = file.getFileName().toString();
                if (name.endsWith(".crt")) {
                    authorities.add(file);
                } else if (name.endsWith(".cert")) {
                    Path key = file.resolveSibling(name.substring(0, name.length() - ".cert".length()) + ".key");
                    keys.add(new ClientKey(file, Optional.of(key)));
                }
            }
        }
        return new TlsSettings(authorities, keys, false);
    }

    private List<RegistryEndpoint> read(String registry, Path file) throws IOException {
        JsonNode root = new TomlMapper().readTree(file.toFile());
        List<RegistryEndpoint> result = new ArrayList<>();
        for (Map.Entry<String, JsonNode> host : root.path("host").properties()) {
            result.add(endpoint(file, host.getKey(), host.getValue(), false));
        }
        String server = root.path("server").asText("");
        if (server.isEmpty()) {
            server = "https://" + REAL_HOSTS.getOrDefault(registry, registry);
        }
        RegistryEndpoint named = endpoint(file, server, root, true);
        // A default server for all registries is a mirror, and must not get a registry's credentials.
        boolean own = !requireNonNull(file.getParent()).endsWith(DEFAULT) || serves(named.host(), registry);
        RegistryEndpoint upstream = own ? named : named.asMirror();
        // A mirror with the registry's own origin is the registry. With another scheme it might not be.
        result.replaceAll(each -> own && sameOrigin(each, upstream) ? each.asOwn() : each);
        if (result.stream().noneMatch(each -> each.base().equals(upstream.base()))) {
            result.add(upstream);
        }
        return result;
    }

    private static boolean sameOrigin(RegistryEndpoint left, RegistryEndpoint right) {
        return left.base().getScheme().equals(right.base().getScheme())
                && left.host().equals(right.host());
    }

    private static RegistryEndpoint endpoint(Path file, String address, JsonNode settings, boolean own) {
        for (var names = settings.fieldNames(); names.hasNext(); ) {
            String name = names.next();
            boolean ofTheFile = own && (name.equals("server") || name.equals("host"));
            if (!ofTheFile && !ENDPOINT_KEYS.contains(name)) {
                throw wrong(file, "unknown key '" + name + "'" + (own ? "" : " of host \"" + address + "\""));
            }
        }
        return new RegistryEndpoint(
                base(file, address, settings.path("override_path").asBoolean(false)),
                own,
                capabilities(file, settings.path("capabilities")),
                headers(file, settings.path("header")),
                new TlsSettings(
                        paths(file, settings.path("ca")),
                        clientKeys(file, settings.path("client")),
                        settings.path("skip_verify").asBoolean(false)),
                connectLimit(file, settings.path("dial_timeout").asText("")));
    }

    /** Parses a Go duration such as "1m30s"; empty if none is set. */
    private static Optional<Duration> connectLimit(Path file, String text) {
        if (text.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(Durations.parse(text)
                .filter(Duration::isPositive)
                .orElseThrow(() ->
                        wrong(file, "dial_timeout = \"" + text + "\" is not a duration like \"5s\" or \"1m30s\"")));
    }

    /** Whether the host is the registry's own, so that requests need not name the registry. */
    static boolean serves(String host, String registry) {
        return host.equalsIgnoreCase(REAL_HOSTS.getOrDefault(registry, registry));
    }

    private static URI base(Path file, String address, boolean overridePath) {
        String full = address.contains("://") ? address : "https://" + address;
        URI uri;
        try {
            uri = URI.create(full.endsWith("/") ? full.substring(0, full.length() - 1) : full);
        } catch (IllegalArgumentException e) {
            throw wrong(file, "'" + address + "' is not an address such as https://mirror.example.com");
        }
        String scheme = LetterCase.lower(uri.getScheme());
        if ((!scheme.equals("https") && !scheme.equals("http")) || !HttpDialer.hasHost(uri)) {
            throw wrong(file, "'" + address + "' is not an address such as https://mirror.example.com");
        }
        if (REAL_HOSTS.containsKey(uri.getAuthority())) {
            uri = URI.create(
                    uri.toString().replace("://" + uri.getAuthority(), "://" + REAL_HOSTS.get(uri.getAuthority())));
        }
        String path = uri.getRawPath() == null ? "" : uri.getRawPath();
        return overridePath || path.endsWith("/v2") ? uri : URI.create(uri + "/v2");
    }

    private static Set<Capability> capabilities(Path file, JsonNode node) {
        List<String> names = texts(node);
        if (names.isEmpty()) {
            return EnumSet.allOf(Capability.class);
        }
        Set<Capability> result = EnumSet.noneOf(Capability.class);
        for (String each : names) {
            switch (LetterCase.lower(each)) {
                case "pull" -> result.add(Capability.PULL);
                case "resolve" -> result.add(Capability.RESOLVE);
                case "push" -> result.add(Capability.PUSH);
                default -> throw wrong(file, "unknown capability '" + each + "': use pull, resolve or push");
            }
        }
        return result;
    }

    private static Map<String, List<String>> headers(Path file, JsonNode node) {
        Map<String, List<String>> result = new LinkedHashMap<>();
        for (Map.Entry<String, JsonNode> each : node.properties()) {
            List<String> values = texts(each.getValue());
            if (!HEADER_NAME.matcher(each.getKey()).matches()) {
                throw wrong(file, "header '" + each.getKey() + "' cannot be set: the name is invalid or reserved");
            }
            if (!values.stream().allMatch(HEADER_VALUE.asMatchPredicate())) {
                throw wrong(file, "header '" + each.getKey() + "' cannot be set: a value has an invalid character");
            }

            result.put(each.getKey(), values);
        }
        return result;
    }

    /**
     * client = "both.pem", or ["a.pem", "b.pem"] with certificate and key in each file, or [["cert.pem", "key.pem"],
     * …].
     */
    private static List<ClientKey> clientKeys(Path file, JsonNode node) {
        List<ClientKey> result = new ArrayList<>();
        if (node.isTextual()) {
            result.add(new ClientKey(file.resolveSibling(node.asText()), Optional.empty()));
        }
        for (JsonNode each : node) {
            List<Path> pair = paths(file, each);
            if (pair.isEmpty() || pair.size() > 2) {
                throw wrong(file, "client must be a file with certificate and key, or pairs of such files");
            }
            result.add(
                    new ClientKey(pair.getFirst(), pair.size() == 2 ? Optional.of(pair.getLast()) : Optional.empty()));
        }
        return result;
    }

    private static List<Path> paths(Path file, JsonNode node) {
        return texts(node).stream().map(file::resolveSibling).toList();
    }

    private static List<String> texts(JsonNode node) {
        if (node.isTextual()) {
            return List.of(node.asText());
        }
        return node.valueStream().map(JsonNode::asText).toList();
    }

    private static ImageFailure wrong(Path file, String what) {
        return new ImageFailure(ImageFailure.Kind.CONFIGURATION, file + ": " + what);
    }
}
