package dev.muster.worker.task;

import dev.muster.api.ContainerSpec;
import dev.muster.api.Driver;
import dev.muster.api.Task;
import dev.muster.api.container.ContainerIds;
import dev.muster.api.gotemplate.TemplateFailure;
import dev.muster.api.log.KeySelection;
import dev.muster.api.log.LogSettings;
import dev.muster.api.template.Expansion;
import dev.muster.api.template.Placeholders;
import dev.muster.worker.log.ship.LogOrigin;
import dev.muster.worker.runtime.ImageHandle;
import dev.muster.worker.runtime.oci.OciProcess;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;

/**
 * The attributes that the log options add to each line: the named labels and variables, and a tag. Uses only the
 * service's values and not the image's. Pure.
 */
final class LogAttributes {
    private static final String TAG = "tag";

    private LogAttributes() {}

    /** @param expanded the container's spec without placeholders */
    static LogOrigin origin(
            String host, Instant now, Driver driver, Task task, ContainerSpec expanded, ImageHandle image) {
        var id = ContainerIds.of(task.getId());
        var name = TaskNames.containerName(task);
        var command = String.join(" ", OciProcess.arguments(expanded, image.config()));
        var tag = ContainerIds.shortId(id);
        var attributes = new TreeMap<String, String>();
        if (LogSettings.of(driver) instanceof LogSettings.InFiles settings) {
            attributes.putAll(selected(settings, task, expanded));
            if (!settings.tag().isEmpty()) {
                tag = tag(
                        settings.tag(),
                        Placeholders.ofLog(
                                id,
                                ContainerIds.shortId(id),
                                name,
                                expanded.getImage(),
                                image.digest(),
                                command,
                                host));
                if (settings.target().isEmpty()) {
                    attributes.put(TAG, tag);
                }
            }
        }
        return new LogOrigin(host, id, name, expanded.getImage(), image.digest(), command, now, tag, attributes);
    }

    private static Map<String, String> selected(LogSettings.InFiles settings, Task task, ContainerSpec expanded) {
        var attributes = new TreeMap<String, String>();
        for (var variable : expanded.getEnvList()) {
            int equals = variable.indexOf('=');
            if (equals > 0 && wanted(settings.variables(), variable.substring(0, equals))) {
                attributes.put(variable.substring(0, equals), variable.substring(equals + 1));
            }
        }
        TaskNames.labels(task, expanded.getLabelsMap()).forEach((key, value) -> {
            if (wanted(settings.labels(), key)) {
                attributes.put(key, value);
            }
        });
        return attributes;
    }

    private static boolean wanted(KeySelection selection, String key) {
        try {
            return selection.includes(key);
        } catch (IllegalArgumentException e) {
            throw TaskFailure.fatal("log options: " + e.getMessage());
        }
    }

    private static String tag(String template, Map<String, Object> values) {
        try {
            return Expansion.text(template, values);
        } catch (TemplateFailure e) {
            throw TaskFailure.fatal("expanding log option tag failed: " + e.getMessage());
        }
    }
}
