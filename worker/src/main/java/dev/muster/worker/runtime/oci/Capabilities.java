package dev.muster.worker.runtime.oci;

import static dev.muster.api.container.KernelRules.ALL;
import static dev.muster.api.container.KernelRules.CAPABILITIES;

import dev.muster.api.ContainerSpec;
import dev.muster.api.container.KernelRules;
import dev.muster.worker.runtime.RuntimeFailure;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Which capabilities a container has: Docker's default set, with what the spec adds and drops. Names as in
 * capabilities(7), with or without CAP_.
 */
final class Capabilities {

    private static final Set<String> DEFAULTS = Set.of(
            "CHOWN",
            "DAC_OVERRIDE",
            "FSETID",
            "FOWNER",
            "MKNOD",
            "NET_RAW",
            "SETGID",
            "SETUID",
            "SETFCAP",
            "SETPCAP",
            "NET_BIND_SERVICE",
            "SYS_CHROOT",
            "KILL",
            "AUDIT_WRITE");

    private Capabilities() {}

    /** A container's capabilities. A privileged container gets all that this host can give. */
    static List<String> of(ContainerSpec spec, HostFeatures host) {
        return spec.getPrivileged()
                ? of(List.of(ALL), List.of(), host.lastCapability()).stream()
                        .filter(name ->
                                (host.capabilities() >>> CAPABILITIES.indexOf(KernelRules.capability(name)) & 1) == 1)
                        .toList()
                : of(spec.getCapabilityAddList(), spec.getCapabilityDropList(), host.lastCapability());
    }

    /** The resulting set in the kernel's order, with the CAP_ prefix. */
    static List<String> of(List<String> add, List<String> drop, int lastCapability) {
        Set<String> added = normalise(add, lastCapability);
        Set<String> dropped = normalise(drop, lastCapability);
        List<String> result = new ArrayList<>();
        for (int number = 0; number < CAPABILITIES.size() && number <= lastCapability; number++) {
            String name = CAPABILITIES.get(number);
            if (has(name, added, dropped)) {
                result.add("CAP_" + name);
            }
        }
        return result;
    }

    private static boolean has(String name, Set<String> added, Set<String> dropped) {
        if (added.contains(ALL)) {
            return !dropped.contains(name);
        }
        if (added.contains(name)) {
            return true;
        }
        return DEFAULTS.contains(name) && !dropped.contains(ALL) && !dropped.contains(name);
    }

    private static Set<String> normalise(List<String> names, int lastCapability) {
        Set<String> result = new HashSet<>();
        for (String written : names) {
            String name = name(written);
            if (CAPABILITIES.indexOf(name) > lastCapability) {
                throw RuntimeFailure.invalid("capability '" + written + "' is newer than this node's kernel");
            }
            result.add(name);
        }
        return result;
    }

    private static String name(String written) {
        try {
            return KernelRules.capability(written);
        } catch (IllegalArgumentException e) {
            throw RuntimeFailure.invalid(String.valueOf(e.getMessage()));
        }
    }
}
