package dev.muster.worker.runtime.oci;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.muster.api.container.SharedNamespaces;
import dev.muster.worker.runtime.ContainerNetwork;
import dev.muster.worker.runtime.ContainerPlan;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Optional;

/** The namespaces of a spec. Those that it leaves out are the host's. */
final class OciNamespaces {
    private OciNamespaces() {}

    static void addTo(ObjectNode linux, ContainerPlan plan, HostFeatures host) {
        var kernel = plan.kernel();
        var modes = new LinkedHashMap<String, String>();
        modes.put("mount", "");
        modes.put("uts", kernel.getUtsMode());
        modes.put("pid", kernel.getPidMode());
        modes.put("ipc", kernel.getIpcMode());
        modes.put("network", plan.network() instanceof ContainerNetwork.Host ? SharedNamespaces.HOST : "");
        // With version 1 of cgroups, programs expect to find their cgroup under its path on the host.
        modes.put(
                "cgroup",
                kernel.getCgroupnsMode().isEmpty() && !host.cgroup2()
                        ? SharedNamespaces.HOST
                        : kernel.getCgroupnsMode());
        var paths = new HashMap<>(plan.joined());
        switch (plan.network()) {
            case ContainerNetwork.Namespace(var path) -> paths.put("network", path);
            case ContainerNetwork.Shared(var path) -> paths.put("network", path);
            case ContainerNetwork.Isolated _, ContainerNetwork.Host _ -> {}
        }
        plan.users().ifPresent(users -> {
            modes.putFirst("user", "");
            paths.put("user", users.path());
            mapping(
                    linux.putArray("uidMappings"),
                    users.ids().firstUid(),
                    users.ids().size());
            mapping(
                    linux.putArray("gidMappings"),
                    users.ids().firstGid(),
                    users.ids().size());
        });
        var all = linux.putArray("namespaces");
        modes.forEach((type, mode) -> {
            if (!mode.equals(SharedNamespaces.HOST)) {
                var entry = all.addObject().put("type", type);
                Optional.ofNullable(paths.get(type)).ifPresent(path -> entry.put("path", path.toString()));
            }
        });
    }

    private static void mapping(ArrayNode mappings, long first, long size) {
        mappings.addObject().put("containerID", 0).put("hostID", first).put("size", size);
    }
}
