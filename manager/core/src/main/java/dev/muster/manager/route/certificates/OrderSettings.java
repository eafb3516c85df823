package dev.muster.manager.route.certificates;

import dev.muster.api.AcmeSettings;
import dev.muster.api.Secret;
import dev.muster.manager.route.HostCertificates;
import dev.muster.manager.route.RouteNodes;
import dev.muster.manager.state.ClusterState;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The settings on which the outcome of an order depends.
 *
 * @param digest changes with each of them
 */
record OrderSettings(AcmeSettings acme, Optional<Secret> dnsSecret, Optional<Secret> eabSecret, String digest) {
    private static final String LETS_ENCRYPT = "https://acme-v02.api.letsencrypt.org/directory";

    /** Names of one label, and top-level domains that are reserved or commonly private. */
    private static final Pattern PRIVATE = Pattern.compile(
            "([*][.])?[^.]+|.*[.](internal|local|localhost|localdomain|test|example|invalid|arpa|alt|lan|home|corp)");

    static OrderSettings of(ClusterState state) {
        var acme = RouteNodes.settings(state).getAcme();
        return new OrderSettings(
                acme,
                state.secretNamed(acme.getDnsSecret()),
                state.secretNamed(acme.getEabSecret()),
                HostCertificates.settingsDigest(state));
    }

    String url() {
        return acme.getUrl().isEmpty() ? LETS_ENCRYPT : acme.getUrl();
    }

    boolean usesDns() {
        return !acme.getDnsProvider().isEmpty();
    }

    /** Why no order for the name can succeed with these settings; empty if one can. */
    String obstacle(String host) {
        if (url().contains(".api.letsencrypt.org/") && PRIVATE.matcher(host).matches()) {
            return "a public CA cannot issue a certificate for this name: add tls=internal to the route";
        }
        if (acme.getEmail().isEmpty()) {
            return "certificates are off: run `muster swarm update --acme-email ADDRESS`";
        }
        if (!usesDns()) {
            return host.startsWith("*")
                    ? "a wildcard needs `muster swarm update --acme-dns PROVIDER --acme-dns-secret NAME`"
                    : "";
        }
        return dnsSecret.isEmpty() && !acme.getDnsSecret().isEmpty()
                ? "the secret " + acme.getDnsSecret() + " of --acme-dns-secret does not exist"
                : "";
    }

    /** Without the secret. */
    @Override
    public String toString() {
        return digest;
    }
}
