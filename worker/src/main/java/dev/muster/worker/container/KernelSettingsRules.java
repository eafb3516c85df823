package dev.muster.worker.container;

import dev.muster.api.StandaloneSpec;
import dev.muster.api.container.DeviceRules;
import dev.muster.api.container.NameRules;
import dev.muster.api.container.SharedNamespaces;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Validates a stand-alone container's namespaces, and its other {@link KernelSettings}. Pure. */
final class KernelSettingsRules {
    /** The values of each flag, apart from the empty one. */
    private static final Map<String, String> MODES = Map.of(
            "--pid", "host|container:.+",
            "--ipc", "private|shareable|none|host|container:.+",
            "--uts", "host",
            "--cgroupns", "private|host",
            "--userns", "host");

    private static final int MAX_SWAPPINESS = 100;

    private KernelSettingsRules() {}

    static Optional<String> problem(StandaloneSpec spec) {
        var kernel = spec.getKernel();
        var problems = new ArrayList<String>();
        SharedNamespaces.byFlag(kernel).forEach((flag, mode) -> {
            var known = MODES.getOrDefault(flag, "");
            if (!mode.isEmpty() && !mode.matches(known)) {
                problems.add("invalid " + flag + " " + mode + ": use "
                        + known.replace(".+", "NAME").replace("|", ", "));
            }
        });
        if (!kernel.getDomainname().isEmpty()) {
            NameRules.problem("--domainname", kernel.getDomainname()).ifPresent(problems::add);
            if (kernel.getUtsMode().equals(SharedNamespaces.HOST)) {
                problems.add("--domainname cannot be combined with --uts host");
            }
        }
        if (!kernel.getCgroupParent().matches("(?!(.*/)?[.])[\\w./@:-]{0,255}")) {
            problems.add("invalid --cgroup-parent " + kernel.getCgroupParent()
                    + ": expected a path, or the name of a slice");
        }
        if (kernel.getMemorySwappiness() < 0 || kernel.getMemorySwappiness() > MAX_SWAPPINESS) {
            problems.add("invalid --memory-swappiness " + kernel.getMemorySwappiness() + ": expected 0 to "
                    + MAX_SWAPPINESS);
        }
        kernel.getDeviceCgroupRulesList().stream()
                .filter(rule -> !DeviceRules.CGROUP_RULE.matcher(rule).matches())
                .forEach(rule -> problems.add(
                        "invalid --device-cgroup-rule \"" + rule + "\": expected a rule like \"c 189:* rwm\""));
        DeviceRules.limits(kernel).values().stream()
                .flatMap(List::stream)
                .filter(limit -> !limit.getPath().startsWith("/") || limit.getValue() < 0)
                .forEach(limit -> problems.add("invalid limit " + limit.getPath() + ":" + limit.getValue()
                        + ": expected the absolute path of a device, and a number that is not negative"));
        SharedNamespaces.networkOwner(spec)
                .flatMap(_ -> ownNetworkSetting(spec))
                .ifPresent(flag -> problems.add(flag
                        + " cannot be combined with --network container: set it on the container"
                        + " that owns the network"));
        return problems.stream().findFirst();
    }

    private static Optional<String> ownNetworkSetting(StandaloneSpec spec) {
        var container = spec.getContainer();
        var given = new TreeMap<>(Map.of(
                "another --network", spec.getNetworksCount() > 1,
                "--publish", spec.getPortsCount() > 0 || spec.getPublishAllPorts(),
                "--network-alias", spec.getNetworks(0).getAliasesCount() > 0,
                "--dns", container.getDns().getSerializedSize() > 0,
                "--add-host", container.getHostsCount() > 0,
                "--sysctl net.*", container.getSysctlsMap().keySet().stream().anyMatch(key -> key.startsWith("net."))));
        return given.entrySet().stream()
                .filter(Map.Entry::getValue)
                .map(Map.Entry::getKey)
                .findFirst();
    }

    /** What a valid spec asks for in vain. Docker accepts it too. */
    static List<String> warnings(StandaloneSpec spec, boolean cgroup2) {
        var warnings = new ArrayList<String>();
        if (cgroup2 && spec.getKernel().getOomKillDisable()) {
            warnings.add("--oom-kill-disable has no effect: this host uses cgroup v2");
        }
        if (cgroup2 && spec.getKernel().hasMemorySwappiness()) {
            warnings.add("--memory-swappiness has no effect: this host uses cgroup v2");
        }
        spec.getSecurityOptList().stream()
                .filter(option -> option.matches(ShortForms.SELINUX_LABEL))
                .forEach(option -> warnings.add(
                        "--security-opt " + option + " has no effect: containers have no SELinux labels here"));
        return warnings;
    }
}
