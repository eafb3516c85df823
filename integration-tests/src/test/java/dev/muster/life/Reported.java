package dev.muster.life;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.muster.cluster.TestCluster;
import dev.muster.cluster.UnixHttp;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** What a manager says of the cluster over Docker's API. */
record Reported(JsonNode services, JsonNode tasks, JsonNode nodes) {
    private static final ObjectMapper JSON = new ObjectMapper();

    static Reported by(TestCluster cluster, int manager) {
        var api = new UnixHttp(Path.of(cluster.variable("MUSTER_NODE_" + manager + "_DOCKER_SOCKET")));
        return new Reported(get(api, "/services"), get(api, "/tasks"), get(api, "/nodes"));
    }

    private static JsonNode get(UnixHttp api, String path) {
        try {
            return JSON.readTree(api.call("GET", path, "application/json", new byte[0]));
        } catch (IOException e) {
            throw new AssertionError(e.getMessage(), e);
        }
    }

    private JsonNode service(String service) {
        return services.valueStream()
                .filter(found -> found.at("/Spec/Name").asText().equals(service))
                .findFirst()
                .orElseThrow(() -> new AssertionError("there is no service " + service));
    }

    String serviceId(String service) {
        return service(service).path("ID").asText();
    }

    /** Empty if the service was never updated. */
    String updateState(Service service) {
        return updateState(service.toString());
    }

    String updateState(String service) {
        return service(service).at("/UpdateStatus/State").asText();
    }

    List<JsonNode> tasks(Service service) {
        return tasks(service.toString());
    }

    /** Whether the task's node counts as down. */
    boolean isLost(JsonNode task) {
        return nodes.valueStream()
                .anyMatch(node -> node.path("ID").equals(task.path("NodeID"))
                        && node.at("/Status/State").asText().equals("down"));
    }

    List<JsonNode> tasks(String service) {
        var id = service(service).path("ID");
        return tasks.valueStream()
                .filter(task -> task.path("ServiceID").equals(id))
                .toList();
    }

    /** The task that should run for a service with one replica. Fails while it has no container. */
    JsonNode runningTask(String service) {
        return tasks(service).stream()
                .filter(task -> task.path("DesiredState").asText().equals("running")
                        && task.at("/Status/State").asText().equals("running"))
                .findFirst()
                .orElseThrow(() -> new AssertionError(service + " has no running task: "
                        + tasks(service).stream()
                                .map(task -> task.path("Status"))
                                .toList()));
    }

    /** What a refused command must leave as it is. */
    List<JsonNode> specsAndTask(String service) {
        return List.of(
                service(service).path("Spec"),
                service(service).path("PreviousSpec"),
                runningTask(service).path("ID"));
    }

    /** The slots that the service should fill. */
    List<Integer> slots(Service service) {
        return tasks(service).stream()
                .filter(task -> List.of("ready", "running")
                        .contains(task.path("DesiredState").asText()))
                .map(task -> task.path("Slot").asInt())
                .distinct()
                .sorted()
                .toList();
    }

    static String container(JsonNode task) {
        return task.at("/Status/ContainerStatus/ContainerID").asText();
    }

    int host(JsonNode task) {
        return nodes.valueStream()
                .filter(node -> node.path("ID").equals(task.path("NodeID")))
                .map(Reported::number)
                .findFirst()
                .orElseThrow();
    }

    private static int number(JsonNode node) {
        return Integer.parseInt(node.at("/Description/Hostname").asText().replace("node-", ""));
    }

    int leader() {
        return nodes.valueStream()
                .filter(node -> node.at("/ManagerStatus/Leader").asBoolean())
                .map(Reported::number)
                .findFirst()
                .orElseThrow(() -> new AssertionError("no leader"));
    }
}
