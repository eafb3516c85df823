package dev.muster.worker.runtime.oci;

import dev.muster.api.container.KernelRules;
import dev.muster.worker.runtime.ContainerNetwork;
import dev.muster.worker.runtime.ContainerPlan;
import dev.muster.worker.runtime.RuntimeFailure;
import java.util.Map;
import java.util.TreeMap;

/** Kernel parameters of a container: only those that belong to one of its own namespaces. */
final class Sysctls {

    private Sysctls() {}

    /** The spec's parameters on top of Docker's defaults, which let any user bind low ports and send pings. */
    static Map<String, String> of(ContainerPlan plan) {
        var wanted = plan.spec().getSysctlsMap();
        var network = plan.network();
        OciProcess.refuse(KernelRules.problem(wanted));
        boolean hostNetwork = network instanceof ContainerNetwork.Host;
        Map<String, String> result = new TreeMap<>();
        // Mapped users cannot write it. They rely on the field of the spec, which older runtimes do not know.
        if (!plan.kernel().getDomainname().isEmpty() && plan.users().isEmpty()) {
            result.put("kernel.domainname", plan.kernel().getDomainname());
        }
        if (!hostNetwork && !(network instanceof ContainerNetwork.Shared)) {
            result.put("net.ipv4.ip_unprivileged_port_start", "0");
            result.put(
                    "net.ipv4.ping_group_range",
                    "0 " + plan.users().map(users -> users.ids().size() - 1).orElse((long) Integer.MAX_VALUE));
        }
        for (Map.Entry<String, String> each : wanted.entrySet()) {
            String name = KernelRules.sysctl(each.getKey());
            if (name.startsWith("net.") && hostNetwork) {
                throw RuntimeFailure.invalid("sysctl '" + name + "' is not allowed with the host's network");
            }
            result.put(name, each.getValue());
        }
        return result;
    }
}
