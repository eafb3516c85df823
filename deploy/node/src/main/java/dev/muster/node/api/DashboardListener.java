package dev.muster.node.api;

import dev.muster.api.Cluster;
import dev.muster.api.DashboardResponse;
import dev.muster.api.NodeDescription;
import dev.muster.api.Route;
import dev.muster.api.check.AddressSyntax;
import dev.muster.http.HttpFailure;
import dev.muster.http.HttpServer;
import dev.muster.manager.address.AddressCandidates;
import dev.muster.manager.assembly.ManagerNode;
import dev.muster.manager.consensus.peer.MissingQuorum;
import dev.muster.manager.control.gate.Views;
import dev.muster.manager.control.user.MetricsTokens;
import dev.muster.manager.dashboard.Dashboard;
import dev.muster.manager.dashboard.DashboardContext;
import dev.muster.manager.dashboard.FailureWatch;
import dev.muster.manager.dashboard.openid.OpenId;
import dev.muster.manager.dashboard.session.Identities;
import dev.muster.manager.dashboard.session.LoginCodes;
import dev.muster.manager.dashboard.session.Sessions;
import dev.muster.manager.dashboard.session.TrustedProxy;
import dev.muster.manager.dashboard.view.Freshness;
import dev.muster.manager.state.ClusterState;
import dev.muster.net.plan.EgressPool;
import dev.muster.net.plan.InterfaceAddress;
import dev.muster.node.host.Host;
import dev.muster.node.host.HostAddresses;
import dev.muster.node.host.HostPort;
import dev.muster.node.metrics.DashboardMetrics;
import dev.muster.node.metrics.MetricsRoutes;
import dev.muster.pki.NodeIdentity;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The dashboard's port, served by one manager. One thread opens and updates it, any thread may read. */
final class DashboardListener implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(DashboardListener.class.getName());

    private final Host host;
    private final NodeIdentity node;
    private final ManagerNode manager;
    private final DashboardSettings settings;
    private final DashboardCertificate certificate;
    private final NamedCertificate named = new NamedCertificate();
    private final Optional<TrustedProxy> proxy;
    private final FailureWatch failures;
    private final Dashboard dashboard;
    private final HttpServer http;

    private volatile String unproven = "";

    DashboardListener(
            Host host,
            NodeIdentity node,
            ManagerNode manager,
            DashboardSettings settings,
            LoginCodes codes,
            MetricsRoutes metrics) {
        this.host = host;
        this.node = node;
        this.manager = manager;
        this.settings = settings;

        this.certificate = new DashboardCertificate(
                settings.certificate(), new ListenerCertificate(host, node, Optional.empty()), named);
        this.proxy = settings.proxies().isEmpty()
                ? Optional.empty()
                : Optional.of(new TrustedProxy(
                        settings.proxies(),
                        settings.proxySecret(),
                        () -> unproven.isEmpty(),
                        settings.roles(),
                        host.workerConfig().currentEgressSubnet()));
        var clock = host.sources().clock();
        var random = host.sources().secureRandom();
        var sessions = new Sessions(() -> manager.keys().shared("dashboard"), this::state, clock);
        this.failures = new FailureWatch(manager.states(), clock);
        var context = new DashboardContext(
                new Views(this::state, manager.usage()),
                failures::lastHour,
                manager::control,
                host.facts().hostname(),
                this::contact,
                clock);
        this.dashboard = new Dashboard(
                context,
                codes,
                sessions,
                new Identities(sessions, proxy),
                settings.provider().map(provider -> new OpenId(provider, sessions::seal, random, clock)),
                random);
        this.http = new HttpServer(new DashboardMetrics(
                dashboard, metrics, token -> MetricsTokens.isValid(state(), token), host.meters()));
    }

    private ClusterState state() {
        return manager.states().current();
    }

    private Freshness.Contact contact() {
        Optional<MissingQuorum> absence = manager.absence();
        return new Freshness.Contact(
                node.nodeId(),
                manager.leaderless(),
                absence.map(MissingQuorum::answering).orElse(0),
                absence.map(MissingQuorum::all).orElse(0),
                absence.map(MissingQuorum::silent).orElse(Set.of()),
                absence.map(MissingQuorum::text).orElse(""),
                manager.lags());
    }

    /** The port is open when this returns. A failure leaves nothing behind. */
    void open(Cluster cluster) {
        try {
            follow(cluster);
            InetSocketAddress address = address();
            http.listenByName(
                    address,
                    certificate::tls,
                    from -> proxy.filter(one -> one.isAt(from.getHostAddress())).isPresent());
            failures.start();
            LOG.log(System.Logger.Level.INFO, "the dashboard is served on {0}", address);
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    /** Applies the cluster's current settings and reloads the operator's files. */
    void follow(Cluster cluster) {
        certificate.follow(cluster);
        named.follow(state(), host.sources().clock().instant());
        String found = proxy.flatMap(one -> one.problem(state())).orElse("");
        if (!found.equals(unproven) && !found.isEmpty()) {
            LOG.log(System.Logger.Level.WARNING, "nobody can sign in through the proxy. {0}", found);
        }
        unproven = found;
        dashboard.endWhatIsRefused();
        host.worker()
                .describeListener(
                        "dashboard",
                        NodeDescription.newBuilder()
                                .setDashboard(publicAddress().toString())
                                .putAllCertificateFiles(certificate.files())
                                .addAllClosedToContainers(closedToContainers())
                                .build());
    }

    private InetSocketAddress address() {
        HostPort given = HostPort.parse(host.options().dashboard.address, DashboardSite.PORT);
        return new InetSocketAddress(given.host().isEmpty() ? advertised() : given.host(), given.port());
    }

    private String advertised() {
        return state().node(node.nodeId())
                .map(self -> self.getManagerStatus().getAddress())
                .filter(text -> !text.isEmpty())
                .map(text -> HostPort.parse(text, DashboardSite.PORT).host())
                .orElseThrow(() -> new HttpFailure(503, "this manager does not know its own address yet"));
    }

    /** The address at which users reach the dashboard. */
    private HostPort publicAddress() {
        InetSocketAddress address = address();
        boolean any = address.getAddress() != null && address.getAddress().isAnyLocalAddress();
        return new HostPort(any ? advertised() : address.getHostString(), address.getPort());
    }

    /**
     * The addresses to block for containers. Their traffic has the host's source address, so this port could not
     * distinguish them from users.
     */
    private List<String> closedToContainers() {
        InetAddress address = address().getAddress();
        if (host.options().dashboard.forContainers || address == null) {
            return List.of();
        }
        Stream<String> addresses = address.isAnyLocalAddress()
                ? Stream.of(ownAddresses(), floatingAddresses(), Stream.of(gateway()))
                        .flatMap(some -> some)
                : Stream.of(address.getHostAddress());
        return addresses.map(one -> one + ":" + address().getPort()).sorted().toList();
    }

    /** The address at which this host's containers reach the host. */
    private String gateway() {
        var subnet = InterfaceAddress.parse(host.workerConfig().currentEgressSubnet())
                .subnet();
        return EgressPool.gateway(subnet).address().toString();
    }

    private Stream<String> floatingAddresses() {
        return AddressCandidates.addresses(state()).stream()
                .flatMap(address -> address.getSpec().getAddressesList().stream())
                .filter(ip -> !AddressSyntax.isIpv6(ip));
    }

    private Stream<String> ownAddresses() {
        return HostAddresses.observe(host.options().namePrefix).byInterface().values().stream()
                .flatMap(Collection::stream);
    }

    /** The link with a login code, which only this manager knows. */
    DashboardResponse link(String code) {
        var link = DashboardResponse.newBuilder().setUrl(url()).setFingerprint(certificate.fingerprint());
        var warnings = new ArrayList<>(List.of(problem(), named.problem()));
        named.served().ifPresent(served -> {
            String name = served.route().getHost();
            if (state().nodes().size() > 1 && !resolvesOnlyHere(name)) {
                warnings.add("only this manager knows the link's code. If " + name
                        + " resolves to another node, start the link with " + link.getUrl());
            }
            link.setUrl("https://" + new HostPort(name, publicAddress().port()))
                    .setFingerprint(
                            served.route().getTls() == Route.Tls.INTERNAL
                                    ? served.server().fingerprint()
                                    : "");
        });
        warnings.removeIf(String::isEmpty);
        return link.setUrl(link.getUrl() + "/#login=" + code)
                .setWarning(String.join("\n", warnings))
                .build();
    }

    /** The dashboard's URL. It uses the name in the operator's certificate if that name resolves only to this host. */
    private String url() {
        HostPort address = publicAddress();
        String name = certificate.hostName().filter(this::resolvesOnlyHere).orElse(address.host());
        return "https://" + new HostPort(name, address.port());
    }

    private boolean resolvesOnlyHere(String name) {
        try {
            List<String> found = Arrays.stream(InetAddress.getAllByName(name))
                    .filter(Inet4Address.class::isInstance)
                    .map(InetAddress::getHostAddress)
                    .toList();
            return !found.isEmpty() && ownAddresses().toList().containsAll(found);
        } catch (UnknownHostException e) {
            return false;
        }
    }

    /** The facts to store for this host's next start. */
    DashboardStateFile memory(Cluster cluster) {
        Freshness freshness =
                Freshness.of(state(), contact(), host.sources().clock().instant());
        return new DashboardStateFile(cluster.getId(), publicAddress().toString(), freshness.others());
    }

    /** Why the operator's certificate or proxy cannot be used; empty if there is no problem. */
    String problem() {
        return Stream.of(settings.certificate().map(CertificateFiles::problem).orElse(""), unproven)
                .filter(one -> !one.isEmpty())
                .collect(Collectors.joining("\n"));
    }

    ManagerNode manager() {
        return manager;
    }

    Dashboard dashboard() {
        return dashboard;
    }

    DashboardCertificate certificate() {
        return certificate;
    }

    @Override
    public void close() {
        host.worker().describeListener("dashboard", NodeDescription.getDefaultInstance());
        http.close();
        failures.close();
    }
}
