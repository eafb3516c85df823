package dev.muster.worker.migration;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.muster.api.SwarmOrder;
import dev.muster.api.SwarmOrder.Form;
import dev.muster.api.SwarmReport;
import dev.muster.api.Task;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Carries out a {@link SwarmOrder} on a manager of the swarm. An update fails if the service has changed meanwhile. */
record SwarmOrders(DockerEngine docker) {
    /** Stops a global service. No node has such an id. */
    private static final String NOWHERE = "node.id==moved-to-muster";

    /** Docker looks up each service of a filter with a request to its leader. For more, all tasks are cheaper. */
    private static final int MAX_FILTERED = 20;

    SwarmReport order(SwarmOrder order) {
        var ids = order.getServicesList().stream().map(SwarmOrder.Entry::getId).toList();
        var found = new HashMap<String, JsonNode>();
        docker.get("/services?" + DockerEngine.filter("id", ids))
                .forEach(service -> found.put(service.path("ID").asText(), service));
        var report = SwarmReport.newBuilder();
        var present = new ArrayList<String>();
        for (var entry : order.getServicesList()) {
            var service = found.get(entry.getId());
            var form = service == null ? Form.REMOVED : apply(order, entry, service);
            report.addServicesBuilder().setId(entry.getId()).setForm(form);
            if (form != Form.REMOVED) {
                present.add(entry.getId());
            }
        }
        var tasks = tasks(present);
        report.getServicesBuilderList()
                .forEach(entry -> entry.addAllTasks(tasks.getOrDefault(entry.getId(), List.of())));
        return report.build();
    }

    private Map<String, List<Task>> tasks(List<String> services) {
        if (services.isEmpty()) {
            return Map.of();
        }
        return docker.find(
                        services.size() > MAX_FILTERED
                                ? "/tasks"
                                : "/tasks?" + DockerEngine.filter("service", services))
                .orElseThrow(() -> docker.unavailable("has just removed a service"))
                .valueStream()
                .map(SwarmJson::task)
                .collect(Collectors.groupingBy(Task::getServiceId));
    }

    /** Returns the service's form afterwards. */
    private Form apply(SwarmOrder order, SwarmOrder.Entry entry, JsonNode service) {
        var stored = stored(entry);
        var spec = service.path("Spec");
        var form = form(stored, spec);
        if (order.getForm() == Form.ANY || (form == Form.ANY && !order.getOverwrite())) {
            return form;
        }
        var path = "/services/" + entry.getId();
        if (order.getForm() == Form.REMOVED) {
            docker.delete(path);
            return Form.REMOVED;
        }
        var wanted = switch (order.getForm()) {
            case STORED -> stored;
            case STOPPED -> stopped(stored);
            case PLACED -> constrained(stored, entry.getConstraintsList());
            case ANY, REMOVED, UNRECOGNIZED ->
                throw docker.refusal("cannot get an order of a later version: upgrade Muster there");
        };
        if (!same(wanted, spec)) {
            docker.post(
                    path + "/update?registryAuthFrom=spec&version="
                            + service.at("/Version/Index").asLong(),
                    wanted);
        }
        return order.getForm();
    }

    private ObjectNode stored(SwarmOrder.Entry entry) {
        try {
            return DockerEngine.JSON.readValue(entry.getStoredSpec(), ObjectNode.class);
        } catch (IOException _) {
            throw docker.refusal("cannot get service " + entry.getId() + " back: its stored spec is damaged");
        }
    }

    private static Form form(ObjectNode stored, JsonNode spec) {
        if (same(stored, spec)) {
            return Form.STORED;
        }
        if (same(stopped(stored), spec)) {
            return Form.STOPPED;
        }
        var added = spec.at("/TaskTemplate/Placement/Constraints")
                .valueStream()
                .skip(stored.at("/TaskTemplate/Placement/Constraints").size())
                .map(JsonNode::asText)
                .filter(constraint -> constraint.matches("node[.]id *[=!]=.*"))
                .toList();
        return same(constrained(stored, added), spec) ? Form.PLACED : Form.ANY;
    }

    private static boolean same(JsonNode one, JsonNode other) {
        return SwarmJson.withoutEmpty(one).equals(SwarmJson.withoutEmpty(other));
    }

    private static ObjectNode stopped(ObjectNode stored) {
        if (!stored.path("Mode").hasNonNull("Replicated")) {
            return constrained(stored, List.of(NOWHERE));
        }
        var spec = stored.deepCopy();
        spec.withObject("/Mode/Replicated").put("Replicas", 0);
        return spec;
    }

    private static ObjectNode constrained(ObjectNode stored, List<String> constraints) {
        var spec = stored.deepCopy();
        constraints.forEach(
                one -> spec.withArray("/TaskTemplate/Placement/Constraints").add(one));
        return spec;
    }
}
