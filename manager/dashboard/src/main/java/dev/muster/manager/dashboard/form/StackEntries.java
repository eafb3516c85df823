package dev.muster.manager.dashboard.form;

import dev.muster.api.text.SyntaxFailure;
import dev.muster.stack.document.Value;
import dev.muster.stack.grammar.PortSpec;
import dev.muster.stack.grammar.Vocabulary;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The entries of a service's lists in a stack file, which have a short and a long form. Pure. */
final class StackEntries {
    private StackEntries() {}

    /** What identifies an entry in its list, in either form. */
    static String key(String section, Value entry) {
        if (entry instanceof Value.Mapping fields) {
            String protocol = fields.text("protocol").isEmpty() ? "tcp" : fields.text("protocol");
            return switch (section) {
                case "ports" -> port(fields.text("published"), fields.text("target"), protocol);
                case "volumes" -> fields.text("target");
                default -> fields.text("source");
            };
        }
        String text = entry instanceof Value.Scalar scalar ? scalar.text() : "";
        return switch (section) {
            case "ports" -> port(text);
            case "volumes" -> text.contains(":") ? text.split(":", -1)[1] : text;
            default -> text;
        };
    }

    /** The entries that may have this target once their variables have values; all if none shows that. */
    static Value candidates(Value.Sequence list, @Nullable Object target) {
        var sign = Pattern.compile(
                "(?<!\\w)" + Pattern.quote(String.valueOf(target)) + "(?!\\w)|(target=|:)[$]|^[$][^:]*$");
        var some = list.items().stream()
                .filter(item -> sign.matcher(String.valueOf(item.bare())).find())
                .toList();
        return some.isEmpty() ? list : new Value.Sequence(list.at(), some);
    }

    /** A range, or a text with a variable, stands for no single port. */
    private static String port(String text) {
        try {
            var ports = PortSpec.parse(text).ports();
            var port = ports.getFirst();
            return ports.size() > 1
                    ? ""
                    : port(
                            port.getPublishedPort() == 0 ? "" : port.getPublishedPort(),
                            port.getTargetPort(),
                            Vocabulary.PORT_PROTOCOL.word(port.getProtocol()));
        } catch (SyntaxFailure _) {
            return "";
        }
    }

    private static String port(Object published, Object target, Object protocol) {
        return (published.equals("") ? "" : published + ":") + target + (protocol.equals("tcp") ? "" : "/" + protocol);
    }

    /**
     * An entry of {@link StackKeys}, in the short form if it has one.
     *
     * @param volumeKeys the file's key for the source of a volume
     */
    static Object shortened(String section, Object entry, UnaryOperator<String> volumeKeys) {
        if (!(entry instanceof Map<?, ?> given)) {
            return entry;
        }
        var fields = new LinkedHashMap<Object, Object>(given);
        Object target = fields.getOrDefault("target", "");
        if (section.equals("ports")
                && "ingress".equals(fields.get("mode"))
                && hasOnly(fields, "published", "protocol", "mode")) {
            return port(fields.getOrDefault("published", ""), target, fields.getOrDefault("protocol", "tcp"));
        }
        if ("volume".equals(fields.get("type")) && fields.get("source") instanceof String source) {
            fields.put("source", volumeKeys.apply(source));
            if (hasOnly(fields, "type", "source", "read_only")
                    && !target.toString().contains(":")) {
                return fields.get("source") + ":" + target + (fields.containsKey("read_only") ? ":ro" : "");
            }
        }
        return section.equals("secrets") && target.equals(fields.get("source")) && hasOnly(fields, "source")
                ? target
                : fields;
    }

    private static boolean hasOnly(Map<?, ?> fields, String... besideTarget) {
        return fields.keySet().stream()
                .allMatch(key -> key.equals("target") || List.of(besideTarget).contains(key.toString()));
    }

    /** The keys of the secrets, configs or networks that the one service of {@link StackKeys} uses. */
    static List<String> sources(Map<String, Object> file, String section) {
        if (file.get("services") instanceof Map<?, ?> services
                && services.values().iterator().next() instanceof Map<?, ?> service
                && service.get(section) instanceof Set<?> entries) {
            return entries.stream()
                    .map(entry -> key(section, StackLines.value(entry)))
                    .toList();
        }
        return List.of();
    }
}
