package dev.muster.manager.route;

import dev.muster.api.Explained;
import dev.muster.api.Listening;
import dev.muster.api.NodeState;
import dev.muster.api.Reason;
import dev.muster.api.Reason.Code;
import dev.muster.api.Route;
import dev.muster.api.RouteSettings;
import dev.muster.api.RouteStatus;
import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.Timestamps;
import dev.muster.api.node.Expiry;
import dev.muster.api.service.Canaries;
import dev.muster.api.service.TaskStates;
import dev.muster.api.text.LetterCase;
import dev.muster.api.text.ShownText;
import dev.muster.host.DurationText;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.query.Counts;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Whether routes work, and why not. One thread, used once. */
public final class RouteStatuses {

    private static final String NO_ACME =
            "certificates are off: run 'muster swarm update --acme-email ADDRESS', or set tls=internal";

    private final ClusterState state;
    private final Instant now;
    private final RouteSettings settings;
    private final ProxyProblems proxies;
    private final Map<String, List<Task>> runningByService = new HashMap<>();

    private RouteStatuses(ClusterState state, Instant now) {
        this.state = state;
        this.now = now;
        this.settings = RouteNodes.settings(state);
        this.proxies = new ProxyProblems(state);
    }

    public static List<RouteStatus> all(ClusterState state, Instant now) {
        return of(state, state.routes().hosts(), now);
    }

    public static List<RouteStatus> ofServices(ClusterState state, Set<String> ids, Instant now) {
        var hosts = new TreeSet<String>();
        ids.forEach(id -> state.routes().ofService(id).forEach(route -> hosts.add(route.getHost())));
        return of(state, hosts, now).stream()
                .filter(status -> ids.contains(status.getRoute().getServiceId()))
                .toList();
    }

    public static List<RouteStatus> of(ClusterState state, Set<String> hosts, Instant now) {
        return hosts.isEmpty()
                ? List.of()
                : hosts.stream().flatMap(new RouteStatuses(state, now)::ofHost).toList();
    }

    private Stream<RouteStatus> ofHost(String host) {
        var claims = VirtualHosts.claims(state, host);
        if (claims.isEmpty()) {
            return Stream.empty();
        }
        var shared = RouteStatus.newBuilder().setWorks(true);
        addCertificate(shared, claims.getFirst().route());
        proxies.of(host).forEach(problem -> fail(shared, problem));

        return claims.stream()
                .sorted(Comparator.comparing(claim -> claim.route().getPath()))
                .map(claim -> status(shared.clone(), claim, claims));
    }

    private RouteStatus status(RouteStatus.Builder status, VirtualHosts.Claim claim, List<VirtualHosts.Claim> ofHost) {
        var route = claim.route();
        if (claim.conflict().isPresent() && status.getWorks() && !(claim.inForce() && status.hasReason())) {
            status.setReason(Reason.newBuilder().setCode(Code.ROUTE_CONFLICT));
        }
        status.setRoute(route).setUrl(url(route)).setWorks(status.getWorks() && claim.inForce());
        claim.conflict().ifPresent(status::addProblems);
        if (RouteConflicts.isDashboard(route)
                && state.managers().values().stream()
                        .noneMatch(node -> RouteNodes.serves(node, RouteNodes.constraints(state)))) {
            fail(
                    status,
                    Explained.of(
                            Code.NO_PROXY,
                            "the name must point to a manager, and none serves routes: check --route-constraint"));
        }
        RouteSecrets.usersProblem(route, state::secretNamed)
                .ifPresent(problem -> fail(status, Explained.of(Code.ROUTE_SECRET, route.getUsersSecret(), problem)));
        if (route.getRedirect().isEmpty()) {
            state.service(route.getServiceId()).ifPresent(service -> addTasks(status, service));
        }
        if (isIdle(route)
                && ofHost.stream()
                        .noneMatch(other -> other.inForce()
                                && other.route().getPath().equals(route.getPath())
                                && !isIdle(other.route()))) {
            fail(status, Explained.of(Code.ROUTE_CONFLICT, "no service of this route has a weight above 0"));
        }
        return status.build();
    }

    private static boolean isIdle(Route route) {
        return route.hasWeight() && route.getWeight() == 0;
    }

    private String url(Route route) {
        boolean plain = route.getTls() == Route.Tls.OFF;
        int port = plain ? settings.getHttpPort() : settings.getHttpsPort();
        return (plain ? "http://" : "https://")
                + route.getHost()
                + (port == (plain ? 80 : 443) ? "" : ":" + port)
                + route.getPath();
    }

    private void addTasks(RouteStatus.Builder status, Service service) {
        int port = status.getRoute().getPort();
        boolean preview = status.getRoute().getPreview();
        if (preview && !Canaries.isOpen(service)) {
            return;
        }
        var running = runningByService.computeIfAbsent(service.getId(), this::running).stream()
                .filter(task -> task.getPurpose() == (preview ? Task.Purpose.CANARY : Task.Purpose.REPLICA))
                .filter(task -> state.revision(task).getRoutePortsList().contains(port))
                .toList();
        long ready = running.stream()
                .filter(task -> !TaskStates.unhealthy(task))
                .filter(task -> task.getStatus().getListening() == Listening.LISTENING_OPEN
                        || task.getStatus().getOpenRoutePortsList().contains(port))
                .count();
        status.setReadyTasks((int) ready)
                .setDesiredTasks(
                        preview
                                ? service.getCanary().getTasks()
                                : (int) Counts.of(state, service).getDesired());
        if (ready > 0 || isIdle(status.getRoute())) {
            return;
        }
        var reason = running.stream()
                .filter(task -> !TaskStates.unhealthy(task))
                .map(task -> task.getStatus().getErr())
                .max(Comparator.comparingInt(String::length))
                .map(error -> ": " + (error.isEmpty() ? "nothing listens yet" : ShownText.line(error))
                        + " (the route has port=" + port + ")");
        var otherwise =
                service.hasStopped() ? ": the service is stopped" : running.isEmpty() ? "" : ": all are unhealthy";
        fail(status, Explained.of(Code.PORT_CLOSED, "no ready task" + reason.orElse(otherwise)));
    }

    private List<Task> running(String serviceId) {
        return state.tasksByService(serviceId).stream()
                .filter(task ->
                        task.getStatus().getState() == TaskState.TASK_RUNNING && !TaskStates.stopRequested(task))
                .filter(task -> state.node(task.getNodeId())
                        .filter(node -> node.getStatus().getState() != NodeState.NODE_DOWN)
                        .isPresent())
                .toList();
    }

    private void addCertificate(RouteStatus.Builder status, Route route) {
        if (route.getTls() == Route.Tls.OFF) {
            status.setCertificate("none");
            return;
        }
        var certificate = HostCertificates.of(state, route);
        boolean off = route.getTls() == Route.Tls.AUTO
                && settings.getAcme().getEmail().isEmpty();
        var problem = off ? NO_ACME : certificate.getProblem();
        boolean own = route.getTls() == Route.Tls.SECRET;
        var cause = own
                ? Explained.of(Code.ROUTE_SECRET, route.getTlsSecret(), "")
                : Explained.of(off ? Code.CERTIFICATES_OFF : Code.CERTIFICATE_FAILED, "");
        if (certificate.getChainPem().isEmpty()) {
            var reason = problem.isEmpty() ? "it is being issued" : problem;
            fail(status.setCertificate("waiting: " + reason), cause.withText("no certificate: " + reason));
            return;
        }
        var left = Duration.between(now, Timestamps.instant(certificate.getExpiresAt()));
        if (own && now.isAfter(Expiry.warningAt(Timestamps.instant(certificate.getIssuedAt()), now.plus(left)))) {
            problem = "put a new one into secret " + route.getTlsSecret();
        }
        status.setExpiresAt(certificate.getExpiresAt());
        if (left.isNegative()) {
            fail(
                    status.setCertificate("expired"),
                    cause.withText("the certificate has expired" + (problem.isEmpty() ? "" : ": " + problem)));
        } else if (!problem.isEmpty()) {
            status.setCertificate("valid, expires " + in(left))
                    .addProblems("the certificate expires " + in(left) + " and is not renewed: " + problem)
                    .setReason(cause.reason());
        } else {
            status.setCertificate(
                    own
                            ? "valid, expires " + in(left)
                            : "valid, renews "
                                    + in(Duration.between(now, Timestamps.instant(certificate.getRenewAt()))));
        }
    }

    private static String in(Duration time) {
        if (time.toDays() >= 2) {
            return "in " + DurationText.age(time);
        }
        return time.isNegative() ? "now" : "in " + LetterCase.lower(DurationText.rough(time));
    }

    /** The first reason why it does not work comes before any warnings. */
    private static void fail(RouteStatus.Builder status, Explained problem) {
        if (status.getWorks()) {
            status.setReason(problem.reason());
        }
        var problems = new ArrayList<>(status.getProblemsList());
        problems.add(status.getWorks() ? 0 : problems.size(), problem.text());
        status.setWorks(false).clearProblems().addAllProblems(problems);
    }
}
