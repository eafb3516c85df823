package dev.muster.cli.value;

import dev.muster.api.PortConfig;
import dev.muster.api.PublishMode;
import dev.muster.api.network.PortAddresses;
import dev.muster.api.text.SyntaxFailure;
import dev.muster.stack.grammar.PortSpec;
import dev.muster.stack.grammar.Vocabulary;
import java.util.List;

/** {@code --publish [[IP:]PUBLISHED:]TARGET[/PROTOCOL]} or {@code published=…,target=…,protocol=…,mode=…,host_ip=…,prefer=…}. */
public final class PublishOption {

    private PublishOption() {}

    /** Parses the value. A range gives one entry for each of its ports. */
    public static List<PortConfig> parse(String text) {
        if (text.contains("=")) {
            return longForm(text);
        }
        return PortSpec.parse(text).ports();
    }

    /** The ports of all values of one flag. Too many are refused before any range is expanded. */
    public static List<PortConfig> parseAll(List<String> texts) {
        checkCount(texts);
        return texts.stream().flatMap(text -> parse(text).stream()).toList();
    }

    public static void checkCount(List<String> texts) {
        if (texts.stream().mapToLong(text -> parse(text).size()).sum() > PortSpec.MAX_PORTS) {
            throw new SyntaxFailure("the command specifies more than " + PortSpec.MAX_PORTS + " ports");
        }
    }

    private static List<PortConfig> longForm(String text) {
        PortConfig.Builder port = PortConfig.newBuilder();
        Range target = Range.NONE;
        Range published = Range.NONE;
        for (Csv.Field field : Csv.fields(text)) {
            if (!field.valued() || field.value().isEmpty()) {
                throw new SyntaxFailure("invalid field: " + field.key());
            }
            switch (field.key()) {
                case "protocol" -> port.setProtocol(PortSpec.protocol(field.value()));
                case "host_ip" -> port.setHostIp(PortAddresses.normal(field.value()));
                case "prefer" -> port.setPreferLocal(PortSpec.prefersLocal(field.value()));
                case "mode" -> port.setPublishMode(mode(field.value()));
                case "target" -> target = Range.parse("target port", field.value());
                case "published" -> published = Range.parse("published port", field.value());
                default -> throw new SyntaxFailure("invalid field key: " + field.key());
            }
        }
        if (target.first() == 0) {
            throw new SyntaxFailure("missing mandatory field \"target\"");
        }
        if (published.first() != 0 && published.size() != target.size()) {
            throw new SyntaxFailure("published has " + published.size() + " ports and target has " + target.size()
                    + ": both must have the same number of ports");
        }
        port.setTargetPort(target.first()).setPublishedPort(published.first());
        return PortSpec.range(port.build(), target.size(), false);
    }

    /** One port, or {@code 8000-8010}. */
    private record Range(int first, int last) {
        private static final Range NONE = new Range(0, 0);

        private static Range parse(String what, String text) {
            int dash = text.indexOf('-', 1);
            if (dash < 0) {
                int port = number(what, text);
                return new Range(port, port);
            }
            int first = number(what, text.substring(0, dash));
            int last = number(what, text.substring(dash + 1));
            if (first == 0 || last < first) {
                throw new SyntaxFailure("invalid " + what + " (" + text + "): a range must start with the lower port");
            }
            return new Range(first, last);
        }

        private int size() {
            return last - first + 1;
        }
    }

    private static PublishMode mode(String word) {
        return Vocabulary.PUBLISH_MODE
                .find(word)
                .orElseThrow(() -> new SyntaxFailure(
                        "invalid publish mode value (" + word + "): must be either 'ingress' or 'host'"));
    }

    private static int number(String what, String text) {
        if (!text.matches("[0-9]{1,5}") || Integer.parseInt(text) > 65_535) {
            throw new SyntaxFailure("invalid " + what + " (" + text + "): value must be an integer from 0 to 65535");
        }
        return Integer.parseInt(text);
    }
}
