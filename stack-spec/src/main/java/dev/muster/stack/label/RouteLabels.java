package dev.muster.stack.label;

import dev.muster.api.Route;
import dev.muster.api.ServiceSpec;
import dev.muster.api.ShownText;
import dev.muster.stack.grammar.SyntaxFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The routes in the labels of a service: {@code muster.route} and {@code muster.route.NAME}. Immutable.
 *
 * @param routes those of the valid labels, in the order of their keys
 * @param problems what is wrong with each other label, by its key. Earlier versions stored any label.
 */
public record RouteLabels(List<Route> routes, SortedMap<String, String> problems) {
    public static final String KEY = "muster.route";

    public static boolean isKey(String key) {
        return key.equals(KEY) || key.startsWith(KEY + ".");
    }

    public static RouteLabels of(Map<String, String> labels) {
        var routes = new ArrayList<Route>();
        var problems = new TreeMap<String, String>();
        for (var key :
                labels.keySet().stream().filter(RouteLabels::isKey).sorted().toList()) {
            try {
                routes.add(RouteSpec.parse(labels.getOrDefault(key, "")));
            } catch (SyntaxFailure e) {
                problems.put(key, "label " + ShownText.line(key) + ": " + e.getMessage());
            }
        }
        return new RouteLabels(List.copyOf(routes), problems);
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
