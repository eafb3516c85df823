package dev.muster.worker.runtime.oci;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.muster.api.container.DeviceRules;
import dev.muster.worker.device.DeviceEdits;
import java.util.List;
import java.util.regex.Matcher;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The devices part of a spec: the devices created in the container, and its access to each. */
final class OciDevices {

    private static final String ALL = "rwm";

    /** Keeps the devices' groups for commands that run as another user. */
    private static final String GROUPS = "dev.muster.device-groups";

    private OciDevices() {}

    /** Adds the hooks of the devices to a spec, and notes their groups. */
    static void addTo(ObjectNode spec, DeviceEdits edits) {
        for (var hook : edits.hooks()) {
            ObjectNode entry = spec.withObjectProperty("hooks")
                    .withArrayProperty(hook.stage())
                    .addObject()
                    .put("path", hook.path());
            if (!hook.args().isEmpty()) {
                entry.set("args", OciProcess.strings(hook.args()));
            }
            if (!hook.env().isEmpty()) {
                entry.set("env", OciProcess.strings(hook.env()));
            }
            hook.timeoutSeconds().ifPresent(seconds -> entry.put("timeout", seconds));
        }
        if (!edits.groups().isEmpty()) {
            spec.withObjectProperty("annotations")
                    .put(GROUPS, edits.groups().stream().map(String::valueOf).collect(Collectors.joining(",")));
        }
    }

    static List<Long> groups(JsonNode spec) {
        return Stream.of(spec.path("annotations").path(GROUPS).asText("").split(",", -1))
                .filter(gid -> gid.matches("[0-9]{1,10}"))
                .map(Long::valueOf)
                .toList();
    }

    static ArrayNode nodes(List<HostDevice> devices) {
        ArrayNode result = JsonNodeFactory.instance.arrayNode();
        for (HostDevice device : devices) {
            result.addObject()
                    .put("path", device.path())
                    .put("type", device.type())
                    .put("major", device.major())
                    .put("minor", device.minor())
                    .put("fileMode", device.mode())
                    .put("uid", device.uid())
                    .put("gid", device.gid());
        }
        return result;
    }

    /**
     * The cgroup's device rules for the container.
     *
     * @param privileged true allows everything; false allows only creating nodes, the harmless default devices and the
     *     given devices
     * @param more rules in the kernel's form
     */
    static ArrayNode rules(boolean privileged, List<HostDevice> devices, List<String> more) {
        ArrayNode rules = JsonNodeFactory.instance.arrayNode();
        rules.addObject().put("allow", privileged).put("access", ALL);
        if (privileged) {
            return rules;
        }
        allow(rules, "c", null, null, "m");
        allow(rules, "b", null, null, "m");
        allow(rules, "c", 1L, 3L, ALL); // null
        allow(rules, "c", 1L, 5L, ALL); // zero
        allow(rules, "c", 1L, 7L, ALL); // full
        allow(rules, "c", 1L, 8L, ALL); // random
        allow(rules, "c", 1L, 9L, ALL); // urandom
        allow(rules, "c", 5L, 0L, ALL); // tty
        allow(rules, "c", 5L, 1L, ALL); // console
        allow(rules, "c", 5L, 2L, ALL); // ptmx
        allow(rules, "c", 136L, null, ALL); // pts
        devices.stream()
                .filter(device -> !device.access().isEmpty())
                .forEach(device -> allow(rules, device.type(), device.major(), device.minor(), device.access()));
        more.stream()
                .map(DeviceRules.CGROUP_RULE::matcher)
                .filter(Matcher::matches)
                .forEach(rule ->
                        allow(rules, rule.group(1), number(rule.group(2)), number(rule.group(3)), rule.group(4)));
        return rules;
    }

    private static @Nullable Long number(String text) {
        return text.equals("*") ? null : Long.valueOf(text);
    }

    private static void allow(ArrayNode rules, String type, @Nullable Long major, @Nullable Long minor, String access) {
        ObjectNode rule = rules.addObject();
        rule.put("allow", true).put("type", type);
        if (major != null) {
            rule.put("major", major);
        }
        if (minor != null) {
            rule.put("minor", minor);
        }
        rule.put("access", access);
    }
}
