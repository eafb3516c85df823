package dev.muster.worker.runtime.oci;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.muster.worker.runtime.ContainerPlan;

/**
 * The home of a user that /etc/passwd does not have. Every runtime finds that of the others by itself. For this one, runc
 * and therefore Docker take the root, and crun 1.8 sets none. Pure.
 */
final class DefaultHome {
    static final String VARIABLE = "HOME=/";

    /** Tells the default from the same value in the image or the service, which commands of all users inherit. */
    private static final String ANNOTATION = "dev.muster.default-home";

    private DefaultHome() {}

    static void addTo(ObjectNode spec, ContainerPlan plan, ContainerUser user) {
        var variables = spec.withArray("/process/env");
        // Only the runtime sees a passwd file that is mounted.
        if (!user.listed()
                && variables.valueStream().noneMatch(each -> each.asText().startsWith("HOME="))
                && plan.mounts().stream().noneMatch(mount -> mount.target().matches("/etc(/|/passwd)?"))) {
            variables.add(VARIABLE);
            spec.withObjectProperty("annotations").put(ANNOTATION, "true");
        }
    }

    static boolean isIn(JsonNode process) {
        return process.path("env").valueStream().anyMatch(each -> each.asText().equals(VARIABLE));
    }

    static boolean isMarked(JsonNode spec) {
        return spec.path("annotations").has(ANNOTATION);
    }
}
