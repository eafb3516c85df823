package dev.muster.worker.runtime.containerd;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.muster.worker.runtime.ContainerPlan;
import dev.muster.worker.runtime.RuntimeFailure;
import dev.muster.worker.runtime.oci.HostFeatures;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Knows the cgroup of each container. One that an earlier process has created has it in its stored spec. Thread safe. */
final class ContainerCgroups {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final ContainerRecords records;
    private final HostFeatures host;
    private final Map<String, String> known = new ConcurrentHashMap<>();

    ContainerCgroups(ContainerRecords records, HostFeatures host) {
        this.records = records;
        this.host = host;
    }

    void add(ContainerPlan plan) {
        known.put(plan.id(), host.cgroupOf(plan.id(), plan.cgroupParent()));
    }

    /** The usual cgroup, if containerd does not tell. */
    String of(String containerId) {
        var path = known.get(containerId);
        if (path != null) {
            return path;
        }
        try {
            var spec = records.find(containerId).getSpec().getValue().toByteArray();
            path = JSON.readTree(spec).at("/linux/cgroupsPath").asText();
            known.put(containerId, path);
            return path;
        } catch (RuntimeFailure | IOException _) {
            return host.cgroupOf(containerId, "");
        }
    }

    /** Its own parent, which exists only if it is guarded. */
    GuardedCgroup parent(String containerId) {
        return GuardedCgroup.of(host.cgroupParent(), containerId);
    }

    void remove(String containerId) {
        known.remove(containerId);
    }
}
