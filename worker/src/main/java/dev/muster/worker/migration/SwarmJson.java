package dev.muster.worker.migration;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.Timestamp;
import dev.muster.api.Explained;
import dev.muster.api.Reason.Code;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.Timestamps;
import dev.muster.api.text.LetterCase;
import java.time.Instant;
import java.util.Set;
import java.util.regex.Pattern;

/** Reads the JSON of a swarm's objects. Pure. */
public final class SwarmJson {
    private static final Pattern EXIT = Pattern.compile("task: non-zero exit \\((-?\\d+)\\)");

    /** In these maps a key means something even if its value is empty. */
    private static final Set<String> MAPS = Set.of("Labels", "Options", "DriverOpts", "Sysctls");

    private SwarmJson() {}

    /** A copy without the fields that Go treats as absent: null, false, zero and empty ones. */
    public static JsonNode withoutEmpty(JsonNode json) {
        if (json.isArray()) {
            return DockerEngine.JSON
                    .createArrayNode()
                    .addAll(json.valueStream().map(SwarmJson::withoutEmpty).toList());
        }
        if (!json.isObject()) {
            return json;
        }
        var kept = DockerEngine.JSON.createObjectNode();
        json.forEachEntry((name, field) -> {
            var value = MAPS.contains(name) ? field : withoutEmpty(field);
            boolean empty = switch (value.getNodeType()) {
                case STRING -> value.asText().isEmpty();
                case NUMBER -> value.asDouble() == 0;
                case BOOLEAN -> !value.asBoolean();
                case ARRAY, OBJECT, NULL, MISSING, BINARY, POJO -> value.isEmpty();
            };
            if (!empty) {
                kept.set(name, value);
            }
        });
        return kept;
    }

    /** The fields of a task that {@code SwarmSnapshot} names. */
    public static Task task(JsonNode json) {
        var task = Task.newBuilder()
                .setId(json.path("ID").asText())
                .setServiceId(json.path("ServiceID").asText())
                .setSlot(json.path("Slot").asLong())
                .setNodeId(json.path("NodeID").asText())
                .setDesiredState(state(json.path("DesiredState")))
                .setJobIteration(json.at("/JobIteration/Index").asLong());
        task.getMetaBuilder().setCreatedAt(time(json.path("CreatedAt")));
        var status = json.path("Status");
        error(status.path("Err").asText())
                .into(task.getStatusBuilder())
                .setState(state(status.path("State")))
                .setTimestamp(time(status.path("Timestamp")))
                .setMessage(status.path("Message").asText());
        if (status.hasNonNull("ContainerStatus")) {
            task.getStatusBuilder()
                    .getContainerBuilder()
                    .setExitCode(status.at("/ContainerStatus/ExitCode").asInt());
        }
        return task.build();
    }

    /** Swarm has no codes, so its words for the end of a container are read. */
    private static Explained error(String text) {
        var exit = EXIT.matcher(text);
        if (!exit.lookingAt()) {
            return Explained.of(Code.OTHER, text);
        }
        return text.endsWith("unhealthy container")
                ? Explained.of(Code.UNHEALTHY, text)
                : Explained.of(Code.EXITED, exit.group(1), text);
    }

    public static Timestamp time(JsonNode json) {
        return Timestamps.of(json.isTextual() ? Instant.parse(json.asText()) : Instant.EPOCH);
    }

    /** Docker's API also names a state "allocated", which comes before "pending". */
    private static TaskState state(JsonNode word) {
        var value = TaskState.getDescriptor().findValueByName("TASK_" + LetterCase.upper(word.asText()));
        return value == null ? TaskState.TASK_NEW : TaskState.valueOf(value);
    }
}
