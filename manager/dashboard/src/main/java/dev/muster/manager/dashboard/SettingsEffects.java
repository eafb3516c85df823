package dev.muster.manager.dashboard;

import dev.muster.api.ClusterSpec;
import dev.muster.api.ListNodesRequest;
import dev.muster.api.ListRoutesRequest;
import dev.muster.api.Route;
import dev.muster.api.RouteStatus;
import dev.muster.api.call.ControlCalls;
import dev.muster.api.call.RouteCalls;
import dev.muster.manager.control.gate.Calls;
import dev.muster.manager.dashboard.view.settings.CertificatesView;
import dev.muster.manager.dashboard.view.settings.SpecForms;
import dev.muster.manager.route.RouteNodes;
import dev.muster.manager.service.placement.Constraints;
import dev.muster.manager.state.settings.ClusterSettings;
import dev.muster.manager.text.Words;
import java.util.ArrayList;
import java.util.List;

/** What follows from a change of the cluster's settings, in sentences. One request. */
record SettingsEffects(Calls calls, ClusterSpec before, ClusterSpec after) {

    List<String> all() {
        var effects = new ArrayList<String>();
        certificates(effects);
        routes(effects);
        if (!ClusterSettings.receivers(before).containsAll(ClusterSettings.receivers(after))) {
            effects.add("The new receiver gets a first message, and then the cluster's problems.");
        }
        if (before.hasNotifyHeartbeatSecret()
                && after.getNotifyHeartbeatSecret().isEmpty()) {
            effects.add("The calls stop, so the monitor reports the cluster as down. The secret stays.");
        }
        long history = SpecForms.history(after);
        if (history >= 0 && (history < SpecForms.history(before) || SpecForms.history(before) < 0)) {
            effects.add(
                    "Ended tasks beyond the new limit are deleted, with their logs. Undo does not bring them back.");
        }
        if (!ClusterSettings.heartbeatPeriod(before).equals(ClusterSettings.heartbeatPeriod(after))) {
            effects.add("The heartbeat interval decides how soon a silent node counts as down, and loses its tasks.");
        }
        return effects;
    }

    private List<Route> routes() {
        return calls.call(RouteCalls.listRoutes(), ListRoutesRequest.getDefaultInstance()).getRoutesList().stream()
                .map(RouteStatus::getRoute)
                .toList();
    }

    private void certificates(List<String> effects) {
        var was = before.getRoutes().getAcme();
        var acme = after.getRoutes().getAcme();
        if (was.equals(acme)) {
            return;
        }
        var hosts = routes().stream()
                .filter(route -> route.getTls() == Route.Tls.AUTO)
                .map(Route::getHost)
                .distinct()
                .toList();
        if (acme.getEmail().isEmpty()) {
            effects.add("Without an email address, no certificate is ordered or renewed."
                    + (hosts.isEmpty() ? "" : " This affects " + Words.few(hosts) + "."));
        } else if (was.getEmail().isEmpty() || !was.getUrl().equals(acme.getUrl())) {
            effects.add("You accept the terms of " + CertificatesView.authority(acme) + "."
                    + (hosts.isEmpty() ? "" : " Certificates for " + Words.few(hosts) + " are ordered there."));
        }
        if (was.getDnsProvider().isEmpty() && !acme.getDnsProvider().isEmpty()) {
            effects.add("All names use the DNS challenge, which needs lego 4 on the managers.");
        }
    }

    private void routes(List<String> effects) {
        var was = RouteNodes.withDefaults(before.getRoutes());
        var routes = RouteNodes.withDefaults(after.getRoutes());
        if (was.getHttpPort() != routes.getHttpPort() || was.getHttpsPort() != routes.getHttpsPort()) {
            var hosts = routes().stream().map(Route::getHost).distinct().toList();
            if (!hosts.isEmpty()) {
                effects.add("Clients that use the old ports no longer reach " + Words.few(hosts) + ".");
            }
            if (routes.getHttpPort() != 80) {
                effects.add("A public CA still connects to port 80 to check a name.");
            }
        }
        if (!was.getConstraintsList().equals(routes.getConstraintsList())) {
            var constraints = Constraints.of(routes.getConstraintsList());
            var nodes = calls.call(ControlCalls.listNodes(), ListNodesRequest.getDefaultInstance())
                    .getNodesList();
            long serving = nodes.stream()
                    .filter(node -> RouteNodes.serves(node, constraints))
                    .count();
            effects.add(
                    serving == 0
                            ? "No node matches: all routes stop working."
                            : "Routes are served by " + serving + " of " + Words.count(nodes.size(), "node", "nodes")
                                    + ".");
        }
        if (!was.getDashboard().equals(routes.getDashboard())) {
            effects.add(
                    routes.getDashboard().isEmpty()
                            ? "The dashboard loses the certificate for its name, so browsers warn again."
                            : "The dashboard's port opens on all managers, with a certificate for this name. The name must point at them.");
        }
        subnets(
                effects,
                was.getProxyProtocolList(),
                routes.getProxyProtocolList(),
                "Connections from these subnets must use the PROXY protocol, also health checks. All others must not.");
        subnets(
                effects,
                was.getTrustedProxiesList(),
                routes.getTrustedProxiesList(),
                "Only trusted proxies can name a client's address. Never trust a TCP load balancer: its clients could claim any address.");
    }

    private static void subnets(List<String> effects, List<String> before, List<String> after, String effect) {
        if (!before.equals(after)) {
            effects.add(
                    after.isEmpty()
                            ? "Behind a load balancer, routes see only its address. It must not send the PROXY protocol unless that is set."
                            : effect);
            if (after.stream().anyMatch(subnet -> subnet.endsWith("/0"))) {
                effects.add(
                        "With a subnet for all addresses, any client can fake its address and bypass a route's “allow” option. Use only the subnet of your load balancer.");
            }
        }
    }
}
