package dev.muster.cli.container;

import dev.muster.api.ContainerLimits;
import dev.muster.api.ContainerRestart;
import dev.muster.api.ContainerSpec;
import dev.muster.api.DnsConfig;
import dev.muster.api.Driver;
import dev.muster.api.Durations;
import dev.muster.api.HealthConfig;
import dev.muster.api.NetworkAttachmentConfig;
import dev.muster.api.StandaloneSpec;
import dev.muster.api.container.DeviceNames;
import dev.muster.api.container.DeviceRequests;
import dev.muster.api.container.DeviceRules;
import dev.muster.api.network.PredefinedNetwork;
import dev.muster.api.text.FileText;
import dev.muster.api.text.SyntaxFailure;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.console.Console;
import dev.muster.cli.flag.Arguments;
import dev.muster.cli.value.EnvFile;
import dev.muster.cli.value.GpuOption;
import dev.muster.cli.value.MountOption;
import dev.muster.cli.value.NetworkOption;
import dev.muster.cli.value.Pairs;
import dev.muster.cli.value.PublishOption;
import dev.muster.stack.grammar.ByteSize;
import dev.muster.stack.grammar.Capabilities;
import dev.muster.stack.grammar.PortSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;

/** Builds the spec of a stand-alone container from {@link RunFlags}. */
record RunSpec(Arguments flags, Console console) {
    private static final String SECCOMP = "seccomp=";

    /**
     * Builds the spec.
     *
     * @param attached whether this command will attach to the container
     */
    StandaloneSpec spec(boolean attached) {
        boolean input = attached && flags.is("interactive");
        var spec = StandaloneSpec.newBuilder()
                .setName(flags.text("name"))
                .setContainer(container())
                .setLimits(limits())
                .setRestart(restart(flags.text("restart")))
                .setAutoRemove(flags.is("rm"))
                .setLogDriver(Driver.newBuilder()
                        .setName(flags.text("log-driver"))
                        .putAllOptions(Pairs.map(flags.list("log-opt"))))
                .addAllNetworks(flags.list("network", NetworkOption::parse))
                .addAllNetworks(flags.list("net", NetworkOption::parse))
                .setKernel(KernelFlags.read(flags))
                .addAllExposedPorts(flags.list("expose", port -> port.contains("/") ? port : port + "/tcp"))
                .setPublishAllPorts(flags.is("publish-all"))
                .setStdinOnce(input)
                .setAttachStdin(input)
                .setAttachStdout(attached)
                .setAttachStderr(attached)
                .addAllBinds(flags.list("volume", this::absolute))
                .setVolumeDriver(flags.text("volume-driver"))
                .addAllVolumesFrom(flags.list("volumes-from"))
                .addAllSecurityOpt(flags.list("security-opt", this::withProfile))
                .setShmSize(flags.bytes("shm-size"));
        PublishOption.checkCount(flags.list("publish"));
        flags.list("publish").forEach(text -> spec.addAllPorts(PortSpec.standalone(PublishOption.parse(text))));
        flags.list("tmpfs", text -> text.split(":", 2))
                .forEach(parts -> spec.putTmpfs(parts[0], parts.length > 1 ? parts[1] : ""));
        if (flags.hasAny("network-alias", "ip", "ip6", "mac-address", "link-local-ip", "link")) {
            if (spec.getNetworksCount() == 0) {
                spec.addNetworksBuilder().setTarget(PredefinedNetwork.BRIDGE.word());
            }
            spec.getNetworksBuilder(0)
                    .mergeFrom(NetworkAttachmentConfig.newBuilder()
                            .addAllAliases(flags.list("network-alias"))
                            .setIpv4Address(flags.text("ip"))
                            .setIpv6Address(flags.text("ip6"))
                            .setMacAddress(flags.text("mac-address"))
                            .addAllLinkLocalAddresses(flags.list("link-local-ip"))
                            .addAllLinks(flags.list("link"))
                            .build());
        }
        return spec.build();
    }

    private ContainerSpec container() {
        var container = ContainerSpec.newBuilder()
                .setImage(flags.first())
                .addAllArgs(flags.rest().subList(1, flags.rest().size()))
                .putAllLabels(Pairs.map(flags.list("label")))
                .setHostname(flags.text("hostname"))
                .setUser(flags.text("user"))
                .addAllGroups(flags.list("group-add"))
                .setDir(flags.text("workdir"))
                .setInit(flags.is("init"))
                .setTty(flags.is("tty"))
                .setOpenStdin(flags.is("interactive"))
                .setStopSignal(flags.text("stop-signal"))
                .setStopGracePeriod(Durations.of(Duration.ofSeconds(flags.number("stop-timeout"))))
                .setHealthcheck(health())
                .addAllHosts(flags.list("add-host", Pairs::host))
                .setDns(DnsConfig.newBuilder()
                        .addAllNameservers(flags.list("dns"))
                        .addAllSearch(flags.list("dns-search"))
                        .addAllOptions(flags.list("dns-option")))
                .addAllMounts(flags.list("mount", MountOption::parse))
                .setReadOnly(flags.is("read-only"))
                .setPrivileged(flags.is("privileged"))
                .addAllDeviceRequests(flags.list("gpus", GpuOption::parse))
                .putAllSysctls(Pairs.map(flags.list("sysctl")))
                .addAllUlimits(flags.list("ulimit", Pairs::ulimit));
        for (String device : flags.list("device")) {
            if (DeviceNames.isName(device)) {
                container.addDeviceRequests(DeviceRequests.named(device));
            } else {
                container.addDevices(DeviceRules.parse(device));
            }
        }
        flags.find("entrypoint").ifPresent(container::addCommand);
        Capabilities.of(flags.list("cap-add"), flags.list("cap-drop")).put(container);
        var variables = EnvFile.variables(flags.list("env-file"), flags.list("env"), console);
        return container.addAllEnv(Pairs.lastOfEachKey(variables)).build();
    }

    private HealthConfig health() {
        var health =
                HealthConfig.newBuilder().setRetries(Math.clamp(flags.number("health-retries"), 0, Integer.MAX_VALUE));
        flags.find("health-cmd").ifPresent(line -> health.addTest("CMD-SHELL").addTest(line));
        flags.findDuration("health-interval").ifPresent(health::setInterval);
        flags.findDuration("health-timeout").ifPresent(health::setTimeout);
        flags.findDuration("health-start-period").ifPresent(health::setStartPeriod);
        flags.findDuration("health-start-interval").ifPresent(health::setStartInterval);
        if (flags.is("no-healthcheck")) {
            if (!health.build().equals(HealthConfig.getDefaultInstance())) {
                throw new CommandFailure("--no-healthcheck conflicts with --health-* options");
            }
            health.addTest("NONE");
        }
        return health.build();
    }

    ContainerLimits limits() {
        return ContainerLimits.newBuilder()
                .setMemory(flags.bytes("memory"))
                .setMemoryReservation(flags.bytes("memory-reservation"))
                .setMemorySwap(flags.find("memory-swap").map(RunSpec::swap).orElse(0L))
                .setNanoCpus(flags.nanoCpus("cpus"))
                .setCpuShares(flags.number("cpu-shares"))
                .setCpuPeriod(flags.number("cpu-period"))
                .setCpuQuota(flags.number("cpu-quota"))
                .setCpusetCpus(flags.text("cpuset-cpus"))
                .setCpusetMems(flags.text("cpuset-mems"))
                .setPidsLimit(flags.number("pids-limit"))
                .setBlkioWeight(flags.number("blkio-weight"))
                .build();
    }

    static long swap(String text) {
        return text.equals("-1") ? -1 : ByteSize.parse(text);
    }

    static ContainerRestart restart(String text) {
        if (!text.matches("[a-z-]*(:[0-9]{1,9})?")) {
            throw new SyntaxFailure("expected no, always, unless-stopped or on-failure[:TIMES]");
        }
        var parts = text.split(":", 2);
        return ContainerRestart.newBuilder()
                .setName(parts[0])
                .setMaximumRetryCount(parts.length > 1 ? Integer.parseInt(parts[1]) : 0)
                .build();
    }

    /** A source that begins with a dot is relative to the user's working directory. */
    private String absolute(String bind) {
        var parts = bind.split(":", 2);
        return parts.length > 1 && bind.startsWith(".")
                ? console.directory().resolve(parts[0]).toAbsolutePath().normalize() + ":" + parts[1]
                : bind;
    }

    /** The daemon gets the content of a seccomp profile, not the name of its file. */
    private String withProfile(String option) {
        if (!option.startsWith(SECCOMP) || option.matches(SECCOMP + "(unconfined|builtin)")) {
            return option;
        }
        var file = option.substring(SECCOMP.length());
        try {
            return SECCOMP
                    + FileText.decode(Files.readAllBytes(console.directory().resolve(file)))
                            .strip();
        } catch (IOException failure) {
            throw new CommandFailure("cannot read the seccomp profile " + file + ": " + failure.getMessage());
        }
    }
}
