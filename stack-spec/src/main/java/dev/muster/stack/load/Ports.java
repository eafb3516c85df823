package dev.muster.stack.load;

import dev.muster.api.PortConfig;
import dev.muster.stack.document.Position;
import dev.muster.stack.document.Problems;
import dev.muster.stack.document.Value;
import dev.muster.stack.grammar.PortSpec;
import dev.muster.stack.grammar.Vocabulary;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The ports of services: their limit, and their long form, which has an entry for each port of a range. */
final class Ports {

    private Ports() {}

    /** Adds a problem and returns false if the services have too many ports, in either form. Expands no range. */
    static boolean checkCount(Value.Mapping document, Problems problems) {
        Value.Mapping services = document.part("services");
        int total = 0;
        for (var service : services.fields().entrySet()) {
            if (service.getKey().startsWith("x-") || !(service.getValue().value() instanceof Value.Mapping keys)) {
                continue;
            }
            int before = total;
            for (Value item : keys.items("ports")) {
                total += item instanceof Value.Scalar range
                        ? PortSpec.parse(range.text()).ports().size()
                        : 1;
                if (total > PortSpec.MAX_PORTS) {
                    String subject = before == 0 ? "the service has" : "the services together have";
                    problems.add(item.at(), subject + " more than " + PortSpec.MAX_PORTS + " ports");
                    return false;
                }
            }
        }
        return true;
    }

    static Stream<Value> expand(Value written) {
        if (written instanceof Value.Mapping port) {
            return Stream.of(port.without("app_protocol").without("name"));
        }
        Position at = written.at();
        List<PortConfig> ports = PortSpec.parse(((Value.Scalar) written).text()).ports();
        // The ports of a range share these fields, which keeps the largest range within the command's heap.
        Value.Field mode = field(at, "ingress");
        Value.Field hostIp = field(at, ports.getFirst().getHostIp());
        Value.Field protocol =
                field(at, Vocabulary.PORT_PROTOCOL.word(ports.getFirst().getProtocol()));
        return ports.stream().map(port -> {
            Map<String, Value.Field> fields = new LinkedHashMap<>();
            fields.put("mode", mode);
            fields.put("target", field(at, (long) port.getTargetPort()));
            if (!port.getHostIp().isEmpty()) {
                fields.put("host_ip", hostIp);
            }
            if (port.getPublishedPort() != 0) {
                fields.put("published", field(at, (long) port.getPublishedPort()));
            }
            fields.put("protocol", protocol);
            return new Value.Mapping(at, fields);
        });
    }

    private static Value.Field field(Position at, Object content) {
        return new Value.Field(at, Value.Scalar.of(at, content));
    }

    /** Equal for ports in the long form that differ only in whether they name the defaults. */
    static Object identity(Value value) {
        Value.Mapping port = (Value.Mapping) value;
        port = port.find("mode").isPresent() ? port : port.with("mode", Value.Scalar.of(port.at(), "ingress"));
        port = port.find("protocol").isPresent() ? port : port.with("protocol", Value.Scalar.of(port.at(), "tcp"));
        return port.bare();
    }
}
