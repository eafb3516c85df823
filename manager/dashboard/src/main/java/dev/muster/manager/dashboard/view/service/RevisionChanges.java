package dev.muster.manager.dashboard.view.service;

import dev.muster.manager.text.Words;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Describes what a revision has changed, and which related parts it has not changed. Pure. */
final class RevisionChanges {
    private static final String IMAGE = "the image";
    private static final String ENVIRONMENT = "the environment";

    /** The parts of a service, by the prefix of a field's name in stack files. */
    private static final Map<String, String> PARTS = Map.ofEntries(
            Map.entry("image", IMAGE),
            Map.entry("environment", ENVIRONMENT),
            Map.entry("command", "the command"),
            Map.entry("entrypoint", "the command"),
            Map.entry("secrets", "secrets"),
            Map.entry("configs", "configs"),
            Map.entry("volumes", "mounts"),
            Map.entry("networks", "networks"),
            Map.entry("ports", "ports"),
            Map.entry("healthcheck", "the health check"),
            Map.entry("deploy.resources", "limits"),
            Map.entry("deploy.placement", "where tasks may run"),
            Map.entry("deploy.restart_policy", "how tasks are restarted"));

    private RevisionChanges() {}

    /** @param fields the names as in stack files; an empty list gives an empty text */
    static String text(long revision, List<String> fields) {
        if (fields.isEmpty()) {
            return "";
        }
        Set<String> parts = new LinkedHashSet<>();
        boolean others = false;
        for (String field : fields) {
            var part = PARTS.entrySet().stream()
                    .filter(entry -> field.equals(entry.getKey()) || field.startsWith(entry.getKey() + "."))
                    .map(Map.Entry::getValue)
                    .findFirst();
            part.ifPresent(parts::add);
            others |= part.isEmpty() && !field.equals("forced restarts");
        }
        if (parts.isEmpty() && !others) {
            return "Revision " + revision + " changed nothing: somebody forced a restart.";
        }
        List<String> all = new ArrayList<>(parts);
        if (others) {
            all.add(all.isEmpty() ? "settings" : "other settings");
        }
        String not = "";
        if (parts.contains(IMAGE) != parts.contains(ENVIRONMENT)) {
            not = ", not " + (parts.contains(IMAGE) ? ENVIRONMENT : IMAGE);
        }
        return "Revision " + revision + " changed " + Words.list(all) + not + ".";
    }
}
