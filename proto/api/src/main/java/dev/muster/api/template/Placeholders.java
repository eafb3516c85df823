package dev.muster.api.template;

import java.util.Map;

/** The values that a task's placeholders stand for. Pure. */
public final class Placeholders {
    private static final int SHORT_ID = 12;

    private Placeholders() {}

    /**
     * The task itself.
     *
     * @param slot its number, or the node's id for tasks without one
     */
    public record TaskFacts(String id, String name, String slot) {}

    public record ServiceFacts(String id, String name, Map<String, String> labels) {}

    public record HostFacts(String id, String hostname, String architecture, String os) {}

    /** The values for a task, in the form that {@link Expansion#text} takes. */
    public static Map<String, Object> of(ServiceFacts service, HostFacts node, TaskFacts task) {
        return Map.of(
                "Service",
                        Map.of(
                                "ID", service.id(),
                                "Name", service.name(),
                                "Labels", Map.<String, Object>copyOf(service.labels())),
                "Node",
                        Map.of(
                                "ID", node.id(),
                                "Hostname", node.hostname(),
                                "Platform", Map.of("Architecture", node.architecture(), "OS", node.os())),
                "Task", Map.of("ID", task.id(), "Name", task.name(), "Slot", task.slot()));
    }

    /**
     * The values for a log tag, which has its own placeholders.
     *
     * @param imageId with the algorithm of its digest ("sha256:…"); as in Docker, the short id includes it too
     */
    public static Map<String, Object> ofLog(
            String containerId,
            String shortId,
            String containerName,
            String image,
            String imageId,
            String command,
            String hostname) {
        return Map.of(
                "ID",
                shortId,
                "FullID",
                containerId,
                "Name",
                containerName,
                "ImageName",
                image,
                "ImageFullID",
                imageId,
                "ImageID",
                imageId.substring(0, Math.min(SHORT_ID, imageId.length())),
                "Command",
                command,
                "Hostname",
                hostname,
                "DaemonName",
                "muster");
    }

    /** Values of an invented task, to try whether a template can be expanded. */
    public static Map<String, Object> example(String serviceName, Map<String, String> serviceLabels) {
        var id = "0123456789abcdefghijklmno";
        return of(
                new ServiceFacts(id, serviceName, serviceLabels),
                new HostFacts(id, "node-1", "x86_64", "linux"),
                new TaskFacts(id, serviceName + ".1." + id, "1"));
    }
}
