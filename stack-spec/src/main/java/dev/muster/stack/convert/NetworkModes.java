package dev.muster.stack.convert;

import dev.muster.api.PortConfig;
import dev.muster.api.PublishMode;
import dev.muster.api.ServiceSpec;
import dev.muster.api.network.PredefinedNetwork;
import dev.muster.stack.document.Value;
import dev.muster.stack.load.LoadContext;

/** A service's {@code network_mode}, which stock stack files ignore. */
record NetworkModes(LoadContext context) {
    /** Whether the service is in no overlay network. */
    static boolean isAlone(Value.Mapping service) {
        return service.text("network_mode").matches("host|none");
    }

    /** Replaces the networks of the spec with that of the mode. */
    void put(String name, Value.Mapping service, ServiceSpec.Builder spec) {
        String mode = service.text("network_mode");
        String what = "service " + name + ": network_mode: " + mode;
        var at = service.scalar("network_mode").map(Value::at).orElse(service.at());
        if (mode.equals("bridge") || mode.equals("default")) {
            context.warnings().add(at + ": " + what + " has no effect: the service is in the stack's networks");
        } else if (!isAlone(service)) {
            if (!mode.isEmpty()) {
                String hint = mode.matches("(service|container):.*")
                        ? "tasks cannot share a network namespace: let the services reach each other by name"
                        : "expected host or none; join other networks with networks:";
                context.problems().add(at, what + " is not supported", hint);
            }
        } else if (!service.part("networks").fields().isEmpty()) {
            context.problems().add(at, what + " cannot be combined with networks", "remove one of them");
        } else {
            spec.getTaskBuilder().clearNetworks().addNetworksBuilder().setTarget(mode);
            boolean host = mode.equals(PredefinedNetwork.HOST.word());
            var ports = spec.getEndpoint().getPortsList();
            var kept = ports.stream().filter(port -> host && isOfHost(port)).toList();
            if (kept.size() < ports.size()) {
                context.warnings()
                        .add(service.keyAt("ports") + ": " + what + " publishes no ports"
                                + (host ? ": the service listens directly on its node" : ""));
                spec.getEndpointBuilder().clearPorts().addAllPorts(kept);
            }
        }
    }

    /** Whether the port only says where the service listens anyway. */
    private static boolean isOfHost(PortConfig port) {
        return port.getPublishMode() == PublishMode.PUBLISH_HOST
                && port.getHostIp().isEmpty()
                && (port.getPublishedPort() == 0 || port.getPublishedPort() == port.getTargetPort());
    }
}
