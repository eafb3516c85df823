package dev.muster.manager.dashboard.view.settings;

import static dev.muster.manager.dashboard.view.settings.SettingsForm.Type.FILE;
import static dev.muster.manager.dashboard.view.settings.SettingsForm.Type.LINE;
import static dev.muster.manager.dashboard.view.settings.SettingsForm.Type.LIST;
import static dev.muster.manager.dashboard.view.settings.SettingsForm.Type.PASSWORD;
import static dev.muster.manager.dashboard.view.settings.SettingsForm.Type.PASSWORDS;

import dev.muster.api.ClusterName;
import dev.muster.api.ClusterSpec;
import dev.muster.api.ExternalCa;
import dev.muster.host.DurationText;
import dev.muster.manager.dashboard.view.settings.SettingsForm.Entry;
import dev.muster.manager.route.RouteNodes;
import dev.muster.manager.state.settings.ClusterSettings;
import dev.muster.manager.text.Words;
import dev.muster.stack.grammar.ByteSize;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/** The forms for what {@code swarm update} sets, filled in from a spec. Pure. */
public final class SpecForms {
    private static final long TASK_HISTORY = 5;

    private SpecForms() {}

    public static SettingsForm certificates(ClusterSpec spec) {
        var acme = spec.getRoutes().getAcme();
        return new SettingsForm(
                "certificates",
                2,
                "Root certificate, external account and DNS challenge",
                List.of(
                        flag("acme-email", "Email address", LINE, acme.getEmail(), "None: no certificates are ordered"),
                        flag("acme-url", "ACME directory", LINE, acme.getUrl(), "Let's Encrypt"),
                        flag(
                                "acme-root",
                                "Root certificate of the directory",
                                FILE,
                                acme.getRootPem().strip().replace("\r", ""),
                                "Only if the hosts do not trust its server"),
                        content(
                                "eab",
                                "External account",
                                PASSWORD,
                                acme.getEabSecret(),
                                "KEY_ID:HMAC_KEY, if the CA needs one"),
                        flag(
                                "acme-eab-secret",
                                "Secret for the account",
                                LINE,
                                acme.getEabSecret(),
                                "A new or existing secret"),
                        flag(
                                "acme-dns",
                                "DNS provider",
                                LINE,
                                acme.getDnsProvider(),
                                "For wildcards; lego's name for it"),
                        flag(
                                "acme-dns-secret",
                                "Secret for the provider",
                                LINE,
                                acme.getDnsSecret(),
                                "A new or existing secret"),
                        content(
                                "dns",
                                "Variables of the provider",
                                PASSWORDS,
                                acme.getDnsSecret(),
                                "KEY=VALUE, one per line")));
    }

    public static SettingsForm routes(ClusterSpec spec) {
        var routes = RouteNodes.withDefaults(spec.getRoutes());
        long headers = routes.getMaxHeaderBytes();
        return new SettingsForm(
                "route-settings",
                4,
                "Nodes and load balancers",
                List.of(
                        new Entry(
                                "http", "HTTP port", LINE, "route-ports", Integer.toString(routes.getHttpPort()), "80"),
                        new Entry(
                                "https",
                                "HTTPS port",
                                LINE,
                                "route-ports",
                                Integer.toString(routes.getHttpsPort()),
                                "443"),
                        flag(
                                "dashboard-name",
                                "Host name of the dashboard",
                                LINE,
                                routes.getDashboard(),
                                "HOST or HOST,tls=internal"),
                        flag(
                                "route-max-header-size",
                                "Largest headers",
                                LINE,
                                headers == 0 ? "" : ByteSize.format(headers),
                                "14 kB; or from 16k to 128k"),
                        list(
                                "route-constraint",
                                "Nodes that serve routes",
                                routes.getConstraintsList(),
                                "All; or one constraint per line, such as node.labels.edge==true"),
                        list(
                                "route-proxy-protocol",
                                "PROXY protocol from",
                                routes.getProxyProtocolList(),
                                "Subnets of a TCP load balancer, one per line"),
                        list(
                                "route-trusted-proxy",
                                "Trusted proxies",
                                routes.getTrustedProxiesList(),
                                "Subnets of an HTTP load balancer, one per line")));
    }

    /** No page has these fields: the buttons that add and remove a receiver change them. */
    public static SettingsForm receivers(ClusterSpec spec) {
        return new SettingsForm("receivers", List.of(flag("notify", "Receivers", LINE, spec.getNotifySecret(), "")));
    }

    public static SettingsForm heartbeat(ClusterSpec spec) {
        var secret = spec.getNotifyHeartbeatSecret();
        return new SettingsForm(
                "heartbeat-url",
                List.of(
                        content("url", "Heartbeat URL", PASSWORD, secret, "https://…"),
                        flag("notify-heartbeat", "Secret for the URL", LINE, secret, "A new or existing secret")));
    }

    public static SettingsForm general(ClusterSpec spec) {
        long interval =
                spec.getSnapshotInterval() == 0 ? ClusterSettings.SNAPSHOT_INTERVAL : spec.getSnapshotInterval();
        var authorities =
                spec.getExternalCasList().stream().map(ExternalCa::getUrl).collect(Collectors.joining("\n"));
        return new SettingsForm(
                "settings",
                List.of(
                        new Entry(
                                "cluster",
                                "Name of the cluster",
                                LINE,
                                "name",
                                ClusterName.of(spec),
                                "Shown on each page"),
                        new Entry(
                                "history",
                                "Ended tasks to keep per slot",
                                LINE,
                                "task-history-limit",
                                Long.toString(history(spec)),
                                ""),
                        new Entry(
                                "heartbeat",
                                "Heartbeat interval of nodes",
                                LINE,
                                "dispatcher-heartbeat",
                                text(ClusterSettings.heartbeatPeriod(spec)),
                                ""),
                        new Entry(
                                "expiry",
                                "Lifetime of nodes' certificates",
                                LINE,
                                "cert-expiry",
                                text(ClusterSettings.certificateLifetime(spec)),
                                ""),
                        new Entry(
                                "interval",
                                "Log entries between snapshots",
                                LINE,
                                "snapshot-interval",
                                Long.toString(interval),
                                ""),
                        new Entry(
                                "snapshots",
                                "Old snapshots to keep",
                                LINE,
                                "max-snapshots",
                                Long.toString(spec.getKeepOldSnapshots()),
                                ""),
                        new Entry(
                                "authorities",
                                "External CAs for nodes",
                                LIST,
                                "external-ca",
                                authorities,
                                "URLs of cfssl servers, one per line")));
    }

    /** Negative if all ended tasks are kept. */
    public static long history(ClusterSpec spec) {
        return spec.hasTaskHistoryLimit() ? spec.getTaskHistoryLimit() : TASK_HISTORY;
    }

    private static String text(Duration duration) {
        return Words.shortDuration(DurationText.compact(duration));
    }

    private static Entry flag(String flag, String label, SettingsForm.Type type, String value, String hint) {
        return new Entry(flag, label, type, flag, value, hint);
    }

    private static Entry list(String flag, String label, List<String> values, String hint) {
        return flag(flag, label, LIST, String.join("\n", values), hint);
    }

    private static Entry content(String name, String label, SettingsForm.Type type, String secret, String hint) {
        return new Entry(name, label, type, "", "", secret.isEmpty() ? hint : "Stored. Leave it empty to keep it.");
    }
}
