package dev.muster.node.api;

import dev.muster.api.network.Subnet;
import dev.muster.api.text.FileText;
import dev.muster.http.HttpFailure;
import dev.muster.manager.dashboard.openid.OpenId;
import dev.muster.manager.dashboard.session.GroupRoles;
import dev.muster.node.host.DaemonOptions;
import dev.muster.node.host.DashboardOptions;
import dev.muster.worker.image.registry.RegistrySettings;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The operator's settings for the dashboard's authentication and certificate. Immutable.
 *
 * @param proxies the addresses whose headers are trusted; empty if there is no proxy
 * @param proxySecret the secret that the proxy sends; read each time, as the operator may change it
 * @param provider the identity provider with which users sign in
 */
record DashboardSettings(
        Optional<CertificateFiles> certificate,
        List<Subnet> proxies,
        Optional<Supplier<String>> proxySecret,
        Optional<OpenId.Settings> provider,
        GroupRoles roles) {
    /** A shorter secret could be guessed. */
    private static final int MIN_SECRET = 16;

    /** @throws IllegalArgumentException if an option is wrong or needs another option that is missing */
    static DashboardSettings of(DaemonOptions daemon, InstantSource clock) {
        DashboardOptions options = daemon.dashboard;
        Path certificate = options.certificate;
        Path key = options.key;
        require((certificate == null) == (key == null), "--dashboard-cert and --dashboard-key must be used together");
        boolean byOthers = !options.proxies.isEmpty() || !options.provider.isEmpty();
        require(
                !byOthers || !options.groups.isEmpty(),
                "nobody would have a role: assign roles with --dashboard-group GROUP=ROLE. The group * matches"
                        + " everybody");
        GroupRoles roles = GroupRoles.parse(options.groups);
        return new DashboardSettings(
                certificate == null || key == null
                        ? Optional.empty()
                        : Optional.of(new CertificateFiles(certificate, key, clock)),
                options.proxies.stream().map(DashboardSettings::range).toList(),
                secret(options.proxySecret, MIN_SECRET),
                provider(options, roles, daemon.registries.settings()),
                roles);
    }

    /** A setting that is allowed, but may let strangers in. */
    Optional<String> warning() {
        return provider.flatMap(
                settings -> roles.of(List.of())
                        .map(
                                role -> "--dashboard-group *=" + role.word()
                                        + " gives this role to everybody who can sign in at "
                                        + settings.issuer()
                                        + ". With Google, or any provider with open registration, that is anybody in"
                                        + " the world: give roles to groups instead, or to a Google domain with --dashboard-oidc-claim hd"));
    }

    private static void require(boolean right, String otherwise) {
        if (!right) {
            throw new IllegalArgumentException(otherwise);
        }
    }

    private static Subnet range(String text) {
        return Subnet.parseAny(text)
                .orElseThrow(() -> new IllegalArgumentException(
                        "--dashboard-proxy " + text + ": expected an address, or a range such as 192.0.2.0/28"));
    }

    private static Optional<OpenId.Settings> provider(
            DashboardOptions options, GroupRoles roles, RegistrySettings outside) {
        if (options.provider.isEmpty()) {
            return Optional.empty();
        }
        require(!options.client.isEmpty(), "--dashboard-oidc needs --dashboard-oidc-client");
        return Optional.of(new OpenId.Settings(
                URI.create(options.provider),
                options.client,
                secret(options.clientSecret, 1),
                options.scopes,
                options.claim,
                roles,
                outside::proxyTo));
    }

    private static Optional<Supplier<String>> secret(@Nullable Path file, int shortest) {
        return Optional.ofNullable(file).map(path -> () -> {
            try {
                String secret = FileText.decode(Files.readAllBytes(path)).strip();
                if (secret.length() < shortest) {
                    throw new HttpFailure(
                            503, "the secret in " + path + " is too short: the minimum is " + shortest + " characters");
                }
                return secret;
            } catch (FileText.NotText e) {
                throw new HttpFailure(503, "the secret in " + path + " cannot be read: " + e.getMessage());
            } catch (IOException e) {
                throw new HttpFailure(503, "the secret in " + path + " cannot be read");
            }
        });
    }
}
