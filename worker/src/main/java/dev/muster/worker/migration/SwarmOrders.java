package dev.muster.worker.migration;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.muster.api.SwarmOrder;
import dev.muster.api.SwarmOrder.Form;
import dev.muster.api.SwarmReport;
import dev.muster.api.Task;
import dev.muster.api.container.SwarmMarks;
import dev.muster.api.volume.NestedMounts;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Carries out a {@link SwarmOrder} on a manager of the swarm. An update fails if the service has changed meanwhile. */
record SwarmOrders(DockerEngine docker) {
    private static final String STACK = "com.docker.stack.namespace";
    private static final String CONSTRAINTS = "/TaskTemplate/Placement/Constraints";

    /** Docker looks up each service of a filter with a request to its leader. For more, all tasks are cheaper. */
    private static final int MAX_FILTERED = 20;

    SwarmReport order(SwarmOrder order) {
        var keys = order.getServicesList().stream()
                .map(entry -> order.getByName() ? stored(entry).path("Name").asText() : entry.getId())
                .toList();
        var found = new HashMap<String, JsonNode>();
        docker.get("/services?" + DockerEngine.filter(order.getByName() ? "name" : "id", keys))
                .forEach(service -> found.put(
                        service.at(order.getByName() ? "/Spec/Name" : "/ID").asText(), service));
        var report = SwarmReport.newBuilder();
        var present = new ArrayList<String>();
        for (int i = 0; i < keys.size(); i++) {
            var entry = order.getServices(i);
            var service = found.get(keys.get(i));
            var form = service == null ? Form.REMOVED : apply(order, entry, service);
            var id = service == null ? entry.getId() : service.path("ID").asText();
            report.addServicesBuilder().setId(id).setForm(form);
            if (form != Form.REMOVED) {
                present.add(id);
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
        var returned = returned(stored, entry);
        var form = form(stored, returned, spec);
        boolean keepsChanges = form == Form.ANY && order.getByName();
        // With the mark, it would stay stopped and outside its stack.
        boolean overwrites = order.getOverwrite() || spec.path("Labels").has(SwarmMarks.MOVED);
        if (order.getForm() == Form.ANY || (form == Form.ANY && !overwrites && !keepsChanges)) {
            return form;
        }
        if (order.getForm() == Form.REMOVED) {
            docker.delete(path(service));
            return Form.REMOVED;
        }
        var wanted = switch (order.getForm()) {
            case STORED -> form == Form.STORED ? spec : returned;
            case STOPPED -> stopped(keepsChanges ? spec.deepCopy() : stored);
            case PLACED -> constrained(returned, entry.getConstraintsList());
            case ANY, REMOVED, UNRECOGNIZED ->
                throw docker.refusal("cannot get an order of a later version: upgrade Muster there");
        };
        var now = same(wanted, spec) ? service : update(service, wanted);
        // A rollback in Docker, by hand or after a failure, must neither start the service nor stop it.
        if (now.hasNonNull("PreviousSpec") && isNowhere(now.path("PreviousSpec")) != isNowhere(now.path("Spec"))) {
            update(now, now.path("Spec"));
        }
        return keepsChanges ? Form.ANY : order.getForm();
    }

    /** Returns the service afterwards. */
    private JsonNode update(JsonNode service, JsonNode spec) {
        long version = service.at("/Version/Index").asLong();
        docker.post(path(service) + "/update?registryAuthFrom=spec&version=" + version, spec);
        return docker.get(path(service));
    }

    private static String path(JsonNode service) {
        return "/services/" + service.path("ID").asText();
    }

    private ObjectNode stored(SwarmOrder.Entry entry) {
        try {
            return DockerEngine.JSON.readValue(entry.getStoredSpec(), ObjectNode.class);
        } catch (IOException _) {
            throw docker.refusal("cannot get service " + entry.getId() + " back: its stored spec is damaged");
        }
    }

    /** The spec with which the swarm runs the same program on the same data as before. */
    private static ObjectNode returned(ObjectNode stored, SwarmOrder.Entry entry) {
        var spec = stored.deepCopy();
        if (!entry.getImage().isEmpty()) {
            spec.withObject("/TaskTemplate/ContainerSpec").put("Image", entry.getImage());
        }
        new TreeMap<>(entry.getKeptVolumesMap()).forEach((target, name) -> {
            var mounts = spec.withArray("/TaskTemplate/ContainerSpec/Mounts");
            mounts.removeIf(mount -> NestedMounts.same(mount.path("Target").asText(), target));
            mounts.addObject().put("Type", "volume").put("Source", name).put("Target", target);
        });
        return spec;
    }

    private static Form form(ObjectNode stored, ObjectNode returned, JsonNode spec) {
        if (same(stored, spec) || same(returned, spec)) {
            return Form.STORED;
        }
        if (same(stopped(stored), spec) || same(withoutTasks(stored), spec)) {
            return Form.STOPPED;
        }
        var added = spec.at(CONSTRAINTS)
                .valueStream()
                .skip(stored.at(CONSTRAINTS).size())
                .map(JsonNode::asText)
                .filter(constraint -> constraint.matches("node[.]id *[=!]=.*"))
                .toList();
        return same(constrained(returned, added), spec) ? Form.PLACED : Form.ANY;
    }

    private static boolean same(JsonNode one, JsonNode other) {
        return SwarmJson.withoutEmpty(one).equals(SwarmJson.withoutEmpty(other));
    }

    /** Neither scaling nor a deploy of its stack starts it again. */
    private static ObjectNode stopped(ObjectNode stored) {
        var spec = nowhere(withoutTasks(stored));
        var labels = spec.withObjectProperty("Labels");
        var stack = labels.remove(STACK);
        labels.putIfAbsent(SwarmMarks.MOVED, stack == null ? spec.path("Name") : stack);
        return spec;
    }

    private static ObjectNode nowhere(ObjectNode spec) {
        return constrained(spec, isNowhere(spec) ? List.of() : List.of(SwarmMarks.NOWHERE));
    }

    private static boolean isNowhere(JsonNode spec) {
        return spec.at(CONSTRAINTS).valueStream().map(JsonNode::asText).anyMatch(SwarmMarks.NOWHERE::equals);
    }

    private static ObjectNode withoutTasks(ObjectNode stored) {
        if (!stored.path("Mode").hasNonNull("Replicated")) {
            return nowhere(stored);
        }
        var spec = stored.deepCopy();
        spec.withObject("/Mode/Replicated").put("Replicas", 0);
        return spec;
    }

    private static ObjectNode constrained(ObjectNode stored, List<String> constraints) {
        var spec = stored.deepCopy();
        constraints.forEach(one -> spec.withArray(CONSTRAINTS).add(one));
        return spec;
    }
}
