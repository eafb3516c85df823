package dev.muster.stack.convert;

import dev.muster.api.PortConfig;
import dev.muster.api.StackSpec;
import dev.muster.api.check.ServiceSpecCheck;
import dev.muster.api.check.StackSpecCheck;
import dev.muster.api.label.RouteLabels;
import dev.muster.api.network.PortAddresses;
import dev.muster.stack.document.Problems;
import dev.muster.stack.document.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Finds what the managers of every cluster would refuse in a new stack, and its place in the files. */
public final class ManagerRules {

    /** Finding a place reads the whole object, and more problems than this are not shown. */
    private static final int MAX_PROBLEMS = 50;

    private ManagerRules() {}

    /** Adds the problems of the specs, which were converted from the merged files. */
    public static void check(StackSpec specs, Value.Mapping stack, Problems problems) {
        List<String> found = new ArrayList<>();
        StackSpecCheck.failures(specs).forEach(failure -> found.add(failure.text()));
        for (var service : specs.getServicesList()) {
            ServiceSpecCheck.problemsOfNames(service)
                    .forEach(problem ->
                            found.add("service " + service.getAnnotations().getName() + ": " + problem));
            RouteLabels.of(service.getAnnotations().getLabelsMap())
                    .problems()
                    .values()
                    .forEach(problem ->
                            found.add("service " + service.getAnnotations().getName() + ": " + problem));
        }
        found.addAll(portConflicts(specs));
        var namespace = new Namespace(specs.getNamespace());
        var places = new Places(namespace, stack);
        String scope = "(?<=[ '])" + Pattern.quote(namespace.scope(""));
        found.stream()
                .limit(MAX_PROBLEMS)
                .forEach(problem -> problems.add(places.of(problem).orElse(stack.at()), problem.replaceAll(scope, "")));
    }

    private record User(String service, PortConfig port) {}

    /** Services may share a published port only if all have it in host mode. */
    private static List<String> portConflicts(StackSpec specs) {
        Map<String, User> users = new HashMap<>();
        List<String> conflicts = new ArrayList<>();
        for (var service : specs.getServicesList()) {
            String name = service.getAnnotations().getName();
            for (var port : service.getEndpoint().getPortsList()) {
                User first =
                        users.putIfAbsent(port.getPublishedPort() + "/" + port.getProtocol(), new User(name, port));
                if (first != null
                        && port.getPublishedPort() != 0
                        && !first.service().equals(name)
                        && (PortAddresses.isIngress(port) || PortAddresses.isIngress(first.port()))) {
                    conflicts.add("service " + name + ": port '" + port.getPublishedPort()
                            + "' is already in use by service '" + first.service() + "'");
                    break;
                }
            }
        }
        return conflicts;
    }
}
