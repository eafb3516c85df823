package dev.muster.api.label;

import static dev.muster.api.label.LabelPlace.SERVICE;

import dev.muster.api.Route;
import dev.muster.api.ServiceSpec;
import dev.muster.api.text.ShownText;
import dev.muster.api.text.SyntaxFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The routes in the labels of a service: {@code muster.route} and {@code muster.route.NAME}. Immutable.
 *
 * @param routes those of the valid labels, in the order of their keys, and then those of the canaries' preview
 * @param problems what is wrong with each other label, by its key. Earlier versions stored any label.
 */
public record RouteLabels(List<Route> routes, SortedMap<String, String> problems) {
    public static final Label<Route> LABEL = new Label<>(
                    "muster.route",
                    SERVICE,
                    RouteSpec.TYPE,
                    "Serve a host name over HTTPS; more routes use muster.route.NAME",
                    "shop.example.com/api,port=8080")
            .titled(LabelTopic.ROUTES, "Route")
            .withFlag();

    public static boolean isKey(String key) {
        return key.equals(LABEL.key()) || key.startsWith(LABEL.key() + ".");
    }

    public static RouteLabels of(Map<String, String> labels) {
        var routes = new ArrayList<Route>();
        var problems = new TreeMap<String, String>();
        for (var key :
                labels.keySet().stream().filter(RouteLabels::isKey).sorted().toList()) {
            try {
                routes.add(RouteSpec.parse(labels.getOrDefault(key, "")));
            } catch (SyntaxFailure e) {
                problems.put(key, "label " + ShownText.line(key) + ": " + e.getMessage() + hint(key));
            }
        }
        var canary = CanarySpec.LABEL.key();
        if (!routes.isEmpty() && labels.containsKey(canary)) {
            try {
                CanarySpec.previewIn(labels.get(canary)).ifPresent(host -> routes.addAll(preview(host, routes)));
            } catch (SyntaxFailure e) {
                problems.put(canary, "label " + canary + ": " + e.getMessage());
            }
        }
        return new RouteLabels(List.copyOf(routes), problems);
    }

    /** Other proxies have a label for each option. */
    private static String hint(String key) {
        return LABEL.type().options().stream()
                .map(Option::name)
                .filter(name -> key.endsWith("." + name))
                .findFirst()
                .map(name -> ". Options belong in the route's value: HOST," + name + "=VALUE")
                .orElse("");
    }

    /** Copies the routes of the first host that leads to tasks. A mix of several hosts could open a guarded path. */
    private static List<Route> preview(String host, List<Route> routes) {
        if (routes.stream().anyMatch(route -> route.getHost().equals(host))) {
            throw new SyntaxFailure(host + " is a route of this service: use another name for the preview");
        }
        var first = routes.stream()
                .filter(route -> route.getRedirect().isEmpty())
                .findFirst()
                .orElseThrow(() -> new SyntaxFailure("preview needs a route that is not a redirect"));
        return routes.stream()
                .filter(route -> route.getHost().equals(first.getHost()))
                .map(route -> route.toBuilder()
                        .setHost(host)
                        .setPreview(true)
                        .clearWeight()
                        .build())
                .toList();
    }

    /** The tasks' ports that the service's routes lead to, in order. */
    public static List<Integer> ports(ServiceSpec spec) {
        return of(spec.getAnnotations().getLabelsMap()).routes.stream()
                .filter(route -> route.getRedirect().isEmpty())
                .map(Route::getPort)
                .distinct()
                .sorted()
                .toList();
    }
}
