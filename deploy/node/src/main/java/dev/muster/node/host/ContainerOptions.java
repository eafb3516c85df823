package dev.muster.node.host;

import dev.muster.api.DnsConfig;
import dev.muster.api.Driver;
import dev.muster.api.Ulimit;
import dev.muster.api.check.ContainerSpecCheck;
import dev.muster.api.container.KernelRules;
import dev.muster.api.container.NameRules;
import dev.muster.api.log.LogSettings;
import dev.muster.api.network.Subnet;
import dev.muster.net.plan.AddressPool;
import dev.muster.worker.device.CdiDirectories;
import dev.muster.worker.mount.IdRange;
import dev.muster.worker.task.ContainerDefaults;
import dev.muster.worker.volume.VolumePlugins;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import picocli.CommandLine.Option;

/** The daemon's options that set defaults for containers. */
public final class ContainerOptions {

    private static final Pattern LIMITS = Pattern.compile("(-?\\d{1,18})(?::(-?\\d{1,18}))?");
    private static final Pattern POOL = Pattern.compile("base=([^,]+),size=([12]?\\d)");

    @Option(
            names = "--log-driver",
            paramLabel = "NAME",
            description =
                    "The default log driver, if neither the service nor the cluster sets one (default: json-file).")
    String logDriver = "";

    @Option(names = "--log-opt", paramLabel = "K=V", description = "An option for that log driver; may be repeated.")
    Map<String, String> logOptions = Map.of();

    @Option(
            names = "--default-ulimit",
            paramLabel = "NAME=SOFT[:HARD]",
            description = "A default ulimit for containers; may be repeated.")
    Map<String, String> ulimits = Map.of();

    @Option(
            names = "--dns",
            paramLabel = "IP",
            description = "A default DNS server for containers, instead of the host's; may be repeated.")
    List<String> dnsServers = List.of();

    @Option(
            names = "--dns-search",
            paramLabel = "DOMAIN",
            description = "A default DNS search domain for containers, instead of the host's; may be repeated.")
    List<String> dnsSearch = List.of();

    @Option(
            names = "--dns-opt",
            paramLabel = "OPTION",
            description = "A default DNS option for containers, instead of the host's; may be repeated.")
    List<String> dnsOptions = List.of();

    @Option(
            names = "--default-address-pool",
            paramLabel = "base=CIDR,size=BITS",
            description = "An address pool for bridge networks; may be repeated (default: /20 subnets, starting at"
                    + " 172.18.0.0).")
    List<String> addressPools = List.of();

    @Option(
            names = "--userns-remap",
            paramLabel = "USER[:GROUP]",
            description =
                    "Run containers with this user's IDs from /etc/subuid and /etc/subgid; 'default' needs no user.")
    String usernsRemap = "";

    @Option(
            names = "--plugin-dir",
            paramLabel = "DIR",
            description = "A directory with volume plugins' sockets or .spec files; may be repeated (default:"
                    + " /run/docker/plugins, /etc/docker/plugins and /usr/lib/docker/plugins).")
    List<Path> pluginDirs = List.of();

    @Option(
            names = "--cdi-spec-dir",
            paramLabel = "DIR",
            description =
                    "A directory with CDI files, which describe GPUs and other devices; may be repeated, and a later one wins"
                            + " (default: /etc/cdi and /var/run/cdi).")
    List<Path> cdiDirs = List.of();

    /** Throws {@link IllegalArgumentException} for a value that cannot be used. */
    public ContainerDefaults defaults() {
        var driver =
                Driver.newBuilder().setName(logDriver).putAllOptions(logOptions).build();
        if (LogSettings.of(driver) instanceof LogSettings.Invalid(String problem)) {
            throw new IllegalArgumentException(problem);
        }
        return new ContainerDefaults(
                driver,
                ulimits.entrySet().stream()
                        .map(each -> ulimit(each.getKey(), each.getValue()))
                        .toList(),
                dns(),
                Optional.of(usernsRemap)
                        .filter(user -> !user.isEmpty())
                        .map(user -> IdRange.named(user, lines("/etc/subuid"), lines("/etc/subgid"))),
                addressPools.stream().map(ContainerOptions::pool).toList(),
                pluginDirs.isEmpty() ? VolumePlugins.DIRECTORIES : pluginDirs,
                cdiDirs.isEmpty() ? CdiDirectories.DEFAULT : cdiDirs);
    }

    /** A file that cannot be read has no ranges. */
    private static List<String> lines(String file) {
        try {
            return Files.readAllLines(Path.of(file), StandardCharsets.ISO_8859_1);
        } catch (IOException _) {
            return List.of();
        }
    }

    private static AddressPool pool(String text) {
        var parts = POOL.matcher(text);
        Optional<Subnet> base = parts.matches() ? Subnet.parse(parts.group(1)) : Optional.empty();
        if (base.isPresent()) {
            var pool = new AddressPool(base.get(), Integer.parseInt(parts.group(2)));
            if (pool.prefixBits() >= base.get().prefixBits()) {
                return pool;
            }
        }
        throw new IllegalArgumentException(
                "address pool '" + text + "' must be like base=172.80.0.0/16,size=24, with a size of at most 29");
    }

    private DnsConfig dns() {
        var dns = DnsConfig.newBuilder()
                .addAllNameservers(dnsServers)
                .addAllSearch(dnsSearch)
                .addAllOptions(dnsOptions)
                .build();
        var problems = new ArrayList<>(NameRules.problems(dns));
        dnsServers.stream()
                .filter(server -> !ContainerSpecCheck.isAddress(server))
                .forEach(server -> problems.add("DNS server \"" + server + "\" is not an IP address"));
        if (!problems.isEmpty()) {
            throw new IllegalArgumentException(String.join("; ", problems));
        }
        return dns;
    }

    private static Ulimit ulimit(String name, String text) {
        var limits = LIMITS.matcher(text);
        if (!limits.matches()) {
            throw new IllegalArgumentException(
                    "default ulimit " + name + " must be SOFT or SOFT:HARD, not '" + text + "'");
        }
        var ulimit = Ulimit.newBuilder()
                .setName(name)
                .setSoft(Long.parseLong(limits.group(1)))
                .setHard(Long.parseLong(limits.group(limits.group(2) == null ? 1 : 2)))
                .build();
        KernelRules.problem(ulimit).ifPresent(problem -> {
            throw new IllegalArgumentException(problem);
        });
        return ulimit;
    }
}
