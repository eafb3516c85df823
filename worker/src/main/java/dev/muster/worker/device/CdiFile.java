package dev.muster.worker.device;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLParser;
import dev.muster.api.container.DeviceNames;
import dev.muster.api.container.DeviceRules;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Parses a CDI file in JSON or YAML, as in version 1.0 of the specification. Pure. */
final class CdiFile {
    private static final String PATH = "/[^\\x00]*";
    private static final String VARIABLE = "[^=\\x00]+=[^\\x00]*";
    private static final String ANY = "[^\\x00]*";
    private static final String STAGE = "prestart|createRuntime|createContainer|startContainer|poststart|poststop";
    private static final long MAX_ID = 0xffffffffL;

    private CdiFile() {}

    /** Throws {@link DeviceFailure} if the whole file is unusable. */
    static List<CdiDevice> parse(Path file, byte[] content) {
        JsonNode root = tree(file, content);
        if (!root.hasNonNull("cdiVersion")
                || !DeviceNames.isKind(root.path("kind").asText())) {
            throw new DeviceFailure("it needs a cdiVersion, and a kind such as vendor.com/gpu");
        }
        known(root, "cdiVersion", "kind", "annotations", "devices", "containerEdits");
        DeviceEdits common = edits(root.path("containerEdits"));
        var devices =
                list(root, "devices", device -> device(file, root.path("kind").asText(), common, device));
        if (devices.isEmpty()) {
            throw new DeviceFailure("it has no devices");
        }
        return devices;
    }

    private static JsonNode tree(Path file, byte[] content) {
        for (byte one : content) {
            if (one == 0) {
                throw new DeviceFailure("it is not UTF-8");
            }
        }
        ObjectMapper mapper = file.toString().endsWith(".json") ? new ObjectMapper() : new YAMLMapper();
        mapper.enable(JsonParser.Feature.STRICT_DUPLICATE_DETECTION)
                .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);
        try {
            refuseAliases(mapper.createParser(content));
            return mapper.readTree(content);
        } catch (JsonProcessingException e) {
            String line =
                    e.getLocation() == null ? "" : " in line " + e.getLocation().getLineNr();
            // The rest of Jackson's message is about its own classes.
            throw new DeviceFailure("syntax error" + line + " ("
                    + e.getOriginalMessage()
                            .lines()
                            .findFirst()
                            .orElse("")
                            .replaceFirst(" ?(\\(of type|\\(bound|: not allowed as per|: enable).*", "")
                    + ")");
        } catch (IOException e) {
            throw new DeviceFailure(String.valueOf(e.getMessage()));
        }
    }

    /** Jackson would read an alias as the name of its anchor. */
    private static void refuseAliases(JsonParser parser) throws IOException {
        try (parser) {
            while (parser instanceof YAMLParser yaml && yaml.nextToken() != null) {
                if (yaml.isCurrentAlias()) {
                    throw new DeviceFailure("YAML aliases such as *" + yaml.getText() + " are not supported");
                }
            }
        }
    }

    private static CdiDevice device(Path file, String kind, DeviceEdits common, JsonNode device) {
        String name = kind + "=" + device.path("name").asText();
        if (!DeviceNames.isName(name)) {
            throw new DeviceFailure("invalid device name \"" + name + "\"");
        }
        try {
            known(device, "name", "annotations", "containerEdits");
            DeviceEdits own = edits(device.path("containerEdits"));
            if (own.equals(DeviceEdits.NONE)) {
                throw new DeviceFailure("containerEdits is empty");
            }
            return new CdiDevice(name, file, common, own, Optional.empty());
        } catch (DeviceFailure e) {
            return new CdiDevice(name, file, common, DeviceEdits.NONE, Optional.ofNullable(e.getMessage()));
        }
    }

    private static DeviceEdits edits(JsonNode edits) {
        known(edits, "env", "deviceNodes", "mounts", "hooks", "additionalGids");
        return new DeviceEdits(
                texts(edits, "env", VARIABLE),
                list(edits, "deviceNodes", CdiFile::file),
                list(edits, "mounts", CdiFile::mount),
                list(edits, "hooks", CdiFile::hook),
                // The specification says to ignore the group of root.
                list(edits, "additionalGids", gid -> number(gid, "additionalGids")).stream()
                        .filter(gid -> gid != 0)
                        .toList());
    }

    private static DeviceEdits.File file(JsonNode node) {
        known(node, "path", "hostPath", "type", "major", "minor", "fileMode", "permissions", "uid", "gid");
        String path = text(node, "path", PATH, "");
        text(node, "type", "[bcu]", "c");
        String access = text(node, "permissions", "[rwm]{1,3}|none", DeviceRules.ALL_PERMISSIONS);
        return new DeviceEdits.File(
                text(node, "hostPath", PATH, path),
                path,
                access.equals("none") ? "" : access,
                // Go's file modes have the type in their high bits.
                optionalNumber(node, "fileMode").map(mode -> mode & 0777),
                optionalNumber(node, "uid"),
                optionalNumber(node, "gid"));
    }

    private static DeviceEdits.Mount mount(JsonNode mount) {
        known(mount, "hostPath", "containerPath", "type", "options");
        var options = new ArrayList<>(texts(mount, "options", ANY));
        boolean bound = options.contains("bind") || options.contains("rbind");
        String type = bound ? "bind" : text(mount, "type", ANY, "bind");
        if (type.equals("bind") && !bound) {
            options.add("bind");
        }
        return new DeviceEdits.Mount(
                text(mount, "hostPath", type.equals("bind") ? PATH : ANY, ""),
                text(mount, "containerPath", PATH, ""),
                type,
                List.copyOf(options));
    }

    private static DeviceEdits.Hook hook(JsonNode hook) {
        known(hook, "hookName", "path", "args", "env", "timeout");
        return new DeviceEdits.Hook(
                text(hook, "hookName", STAGE, ""),
                text(hook, "path", PATH, ""),
                texts(hook, "args", ANY),
                texts(hook, "env", VARIABLE),
                optionalNumber(hook, "timeout").filter(seconds -> seconds > 0));
    }

    /** Refuses other keys: without their effect, a device may not work. */
    private static void known(JsonNode object, String... keys) {
        if (object.isArray() || (object.isValueNode() && !object.isNull())) {
            throw new DeviceFailure("expected keys such as " + keys[0] + ", but found " + object);
        }
        for (var field : object.properties()) {
            if (!Set.of(keys).contains(field.getKey()) && !field.getValue().isNull()) {
                throw new DeviceFailure(field.getKey() + " is not supported");
            }
        }
    }

    private static <T> List<T> list(JsonNode object, String key, Function<JsonNode, T> item) {
        if (object.hasNonNull(key) && !object.path(key).isArray()) {
            throw new DeviceFailure(key + " must be a list");
        }
        return object.path(key).valueStream().map(item).toList();
    }

    private static List<String> texts(JsonNode object, String key, String pattern) {
        return list(object, key, item -> checked(item.isValueNode() ? item.asText() : "\0", key, pattern));
    }

    private static String text(JsonNode object, String key, String pattern, String otherwise) {
        String text = object.path(key).asText("");
        return checked(text.isEmpty() ? otherwise : text, key, pattern);
    }

    private static String checked(String text, String key, String pattern) {
        if (!text.matches(pattern)) {
            throw new DeviceFailure("invalid " + key + " \"" + text.replace("\0", "") + "\"");
        }
        return text;
    }

    private static Optional<Long> optionalNumber(JsonNode object, String key) {
        return object.hasNonNull(key) ? Optional.of(number(object.path(key), key)) : Optional.empty();
    }

    private static long number(JsonNode value, String key) {
        if (!value.isIntegralNumber() || !value.canConvertToLong() || value.asLong() < 0 || value.asLong() > MAX_ID) {
            throw new DeviceFailure("invalid " + key + " " + value);
        }
        return value.asLong();
    }
}
