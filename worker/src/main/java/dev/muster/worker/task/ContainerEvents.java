package dev.muster.worker.task;

import dev.muster.api.Network;
import dev.muster.api.NetworkAttachment;
import dev.muster.api.NetworkSpec;
import dev.muster.api.container.ContainerIds;
import dev.muster.api.container.SharedNamespaces;
import dev.muster.api.network.NetworkDriver;
import dev.muster.api.text.LetterCase;
import dev.muster.worker.event.HostEvents;
import dev.muster.worker.health.HealthState;
import dev.muster.worker.runtime.ContainerExit;
import java.util.Map;
import java.util.TreeMap;

/** Publishes the events of one container, with its name, image and labels. Any thread. */
public record ContainerEvents(HostEvents events, AssignedTask assigned) {
    public void publish(String action) {
        publish(action, Map.of());
    }

    public void publish(String action, Map<String, String> details) {
        var attributes = new TreeMap<>(
                TaskNames.labels(assigned.task(), assigned.container().getLabelsMap()));
        attributes.put("image", assigned.container().getImage());
        attributes.put("name", TaskNames.containerName(assigned.task()));
        attributes.putAll(details);
        events.container(action, ContainerIds.of(assigned.id()), attributes);
    }

    /** Tells that the container enters or leaves a network. */
    public void network(String action, NetworkAttachment attachment) {
        var id = attachment.getNetworkId();
        if (SharedNamespaces.container(id).isPresent()) {
            return;
        }
        var spec = assigned.network(id).map(Network::getSpec);
        events.network(
                action,
                id,
                Map.of(
                        "container", ContainerIds.of(assigned.id()),
                        "name",
                                spec.map(known -> known.getAnnotations().getName())
                                        .orElse(id),
                        "type", NetworkDriver.word(spec.orElse(NetworkSpec.getDefaultInstance()))));
    }

    public void started() {
        assigned.task().getNetworksList().forEach(attachment -> network("connect", attachment));
        publish("start");
    }

    public void died(ContainerExit exit) {
        assigned.task().getNetworksList().forEach(attachment -> network("disconnect", attachment));
        if (exit.oomKilled()) {
            publish("oom");
        }
        publish("die", Map.of("exitCode", Integer.toString(exit.exitCode())));
    }

    public void health(HealthState state) {
        publish("health_status: " + LetterCase.lower(state.phase().name()));
    }
}
