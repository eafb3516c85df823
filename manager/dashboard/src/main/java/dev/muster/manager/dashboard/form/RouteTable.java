package dev.muster.manager.dashboard.form;

import dev.muster.api.Route;
import dev.muster.api.ServiceSpec;
import dev.muster.api.label.RouteLabels;
import dev.muster.api.label.RouteSpec;
import dev.muster.api.text.SyntaxFailure;
import dev.muster.manager.consequence.RouteAudience;
import dev.muster.manager.dashboard.form.Table.Column;
import dev.muster.manager.dashboard.form.Table.Flags;
import dev.muster.manager.dashboard.form.Table.Look;
import dev.muster.manager.dashboard.form.Table.Update;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The routes of a service: a row for each of their labels. A new row has no key until it is written. */
final class RouteTable {
    private static final String KEY = RouteLabels.LABEL.key();

    private RouteTable() {}

    static Table<Map.Entry<String, String>> routes() {
        List<Column<Map.Entry<String, String>>> columns = new ArrayList<>();
        columns.add(Column.required(ofValue(
                Field.text("host", "Host", Field.EXAMPLE + "shop.example.com", RouteTable::host, RouteTable::withHost)
                        .styled(Input.Kind.WIDE, ""))));
        columns.add(Column.optional(ofValue(Field.text("path", "Path", "/", RouteTable::path, RouteTable::withPath))));
        for (var option : RouteLabels.LABEL.type().options()) {
            if (option.name().equals("tls")) {
                columns.add(Column.optional(ofOptions(RouteTls.source(option))));
                columns.add(new Column<>(ofOptions(RouteTls.secret(option)), false, false, "secrets"));
            } else {
                columns.add(Column.optional(ofOptions(LabelFields.option(option))));
            }
        }
        return new Table<>(
                "route",
                "route",
                columns,
                Map.entry("", ""),
                spec -> new TreeMap<>(spec.getAnnotations().getLabelsMap())
                        .entrySet().stream()
                                .filter(label -> RouteLabels.isKey(label.getKey()))
                                .toList(),
                RouteTable::write,
                new Flags<>(Update.IN_OTHER_LIST, Map.Entry::getKey, (_, _) -> ""),
                new Look<>(
                        _ -> true,
                        route -> address(route.getValue()).strip(),
                        route -> about(route.getValue()),
                        route -> {
                            RouteTls.check(options(route.getValue()));
                            RouteSpec.parse(route.getValue());
                        }));
    }

    private static Field<Map.Entry<String, String>> ofValue(Field<String> field) {
        return field.in("", Map.Entry::getValue, (label, text) -> Map.entry(label.getKey(), text));
    }

    private static Field<Map.Entry<String, String>> ofOptions(Field<String> field) {
        return ofValue(
                field.in("", RouteTable::options, (text, all) -> address(text) + (all.isEmpty() ? "" : "," + all)));
    }

    private static void write(ServiceSpec.Builder spec, List<Map.Entry<String, String>> routes) {
        var labels = new TreeMap<>(spec.getAnnotations().getLabelsMap());
        labels.keySet().removeIf(RouteLabels::isKey);
        routes.stream()
                .filter(route -> !route.getKey().isEmpty())
                .forEach(route -> labels.put(route.getKey(), route.getValue()));
        for (var route : routes.stream().filter(one -> one.getKey().isEmpty()).toList()) {
            String key = KEY;
            for (int number = 2; labels.containsKey(key); number++) {
                key = KEY + "." + number;
            }
            labels.put(key, route.getValue());
        }
        spec.getAnnotationsBuilder().clearLabels().putAllLabels(labels);
    }

    private static String address(String text) {
        return text.split(",", 2)[0];
    }

    private static String options(String text) {
        return text.contains(",") ? text.substring(text.indexOf(',') + 1) : "";
    }

    private static String host(String text) {
        return address(text).split("/", 2)[0];
    }

    private static String path(String text) {
        return address(text).substring(host(text).length());
    }

    private static String withHost(String text, String typed) {
        String host = typed.strip();
        if (host.contains("/") || host.contains(",")) {
            throw new SyntaxFailure("use only a name such as shop.example.com, without scheme or path");
        }
        if (!host.isEmpty()) {
            RouteSpec.parse(host);
        }
        return host + text.substring(host(text).length());
    }

    private static String withPath(String text, String typed) {
        String path = typed.isBlank() || typed.strip().startsWith("/") ? typed.strip() : "/" + typed.strip();
        if (path.contains(",")) {
            throw new SyntaxFailure("a path cannot contain a comma");
        }
        RouteSpec.parse("example.com" + path);
        return host(text) + path + text.substring(address(text).length());
    }

    private static String about(String text) {
        try {
            Route route = RouteSpec.parse(text);
            return (route.getRedirect().isEmpty() ? "Port " + route.getPort() : "Redirects to " + route.getRedirect())
                    + (route.getTls() == Route.Tls.OFF ? " · HTTP" : " · HTTPS") + " · for "
                    + RouteAudience.of(route);
        } catch (SyntaxFailure failure) {
            return "Has no effect: " + failure.getMessage();
        }
    }
}
