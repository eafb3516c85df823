package dev.muster.cli.container;

import dev.muster.api.text.SyntaxFailure;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.value.GpuOption;
import dev.muster.cli.value.MountOption;
import dev.muster.cli.value.NetworkOption;
import dev.muster.cli.value.Pairs;
import dev.muster.cli.value.PublishOption;
import dev.muster.stack.grammar.ByteSize;
import java.util.List;

/** The flags that describe a stand-alone container, with Docker's names. */
final class RunFlags {

    private RunFlags() {}

    static Flags create() {
        return KernelFlags.addTo(hostFlags(new Flags()
                .section("Container")
                .text("name", "Name of the container")
                .text("entrypoint", "Program to run instead of the image's entrypoint")
                .list("env", 'e', "Environment variables: KEY=VALUE, or KEY to take the value from your shell")
                .list("env-file", "Files with one environment variable per line")
                .list("label", 'l', "Labels: KEY=VALUE")
                .text("user", 'u', "User in the container: NAME|UID[:GROUP|GID]")
                .list("group-add", "Supplementary groups of the container's user")
                .text("workdir", 'w', "Working directory in the container")
                .bool("init", "Run an init process that forwards signals")
                .bool("interactive", 'i', "Keep standard input open")
                .bool("tty", 't', "Allocate a terminal")
                .bool("rm", "Remove the container and its anonymous volumes when it exits")
                .checked(
                        "pull",
                        "string",
                        "missing",
                        "When to pull the image: missing, always or never",
                        RunFlags::checkPull)
                .bool("quiet", 'q', "Do not show the pull progress")
                .text("platform", "Fail unless the node runs this platform: linux/amd64")
                .text("cidfile", "Write the container ID to this new file")
                .text("stop-signal", "Signal that stops the container")
                .count("stop-timeout", "10", "Seconds to wait after the stop signal before killing the container")
                .text("log-driver", "Log driver")
                .list("log-opt", "Options of the log driver: KEY=VALUE")
                .section("Health")
                .text("health-cmd", "Shell command that checks the container's health")
                .duration("health-interval", "", "Time between two checks")
                .duration("health-timeout", "", "Timeout of one check")
                .duration("health-start-period", "", "Start period, in which failed checks do not count")
                .duration("health-start-interval", "", "Time between two checks in the start period")
                .count("health-retries", "", "Consecutive failures that make the container unhealthy")
                .bool("no-healthcheck", "Disable the image's health check")));
    }

    private static Flags hostFlags(Flags flags) {
        return changeable(flags.section("Network")
                .list(
                        "network",
                        "network",
                        "Networks by name, or bridge, host, none, container:NAME",
                        NetworkOption::parse)
                .list("net", "network", "The same as --network", NetworkOption::parse)
                .list("network-alias", "Aliases of the container in its first network")
                .text("ip", "IPv4 address in its first network")
                .text("ip6", "IPv6 address in its first network")
                .text("mac-address", "MAC address in its first network")
                .list("link-local-ip", "Link-local addresses in its first network")
                .list("link", "Links to other containers: NAME[:ALIAS]")
                .list("publish", 'p', "port", "Ports to publish on this host: 8080:80", PublishOption::parse)
                .bool("publish-all", 'P', "Publish all exposed ports, on free ports of this host")
                .list("expose", "Ports to expose in addition to those of the image")
                .text("hostname", "Host name of the container")
                .list("add-host", "list", "Entries in /etc/hosts: NAME:IP", Pairs::host)
                .list("dns", "list", "DNS servers", Pairs::dns)
                .list("dns-option", "DNS options")
                .list("dns-search", "DNS search domains")
                .section("Files")
                .list("volume", 'v', "Volumes and directories: [SOURCE:]TARGET[:ro]")
                .list(
                        "mount",
                        "mount",
                        "Mounts in the long form: type=volume,source=data,target=/data",
                        MountOption::parse)
                .list("tmpfs", "tmpfs mounts: TARGET[:OPTIONS]")
                .text("volume-driver", "Volume driver for the container's new volumes")
                .list("volumes-from", "Also mount the volumes of these containers: NAME[:ro]")
                .bool("read-only", "Mount the container's root file system read-only")
                .bytes("shm-size", "Size of /dev/shm")
                .section("Rights")
                .list("cap-add", "Linux capabilities to add")
                .list("cap-drop", "Linux capabilities to drop")
                .list("security-opt", "no-new-privileges, apparmor=unconfined, seccomp=unconfined or seccomp=FILE")
                .bool("privileged", "Give the container full access to the host (needs musterd --allow-privileged)")
                .list(
                        "device",
                        "Devices of the host: VENDOR/CLASS=NAME, or PATH[:TARGET[:rwm]] with musterd --allow-privileged")
                .list("gpus", "gpus", "GPUs to share: all, a count, or device=ID", GpuOption::parse)
                .list("sysctl", "Kernel parameters: KEY=VALUE")
                .section("Limits and restarts")
                .list("ulimit", "ulimit", "Ulimits: NAME=SOFT[:HARD]", Pairs::ulimit));
    }

    /** Adds the flags that {@code update} has too. */
    static Flags changeable(Flags flags) {
        return flags.checked("memory", 'm', "bytes", "", "Maximum memory", ByteSize::parse)
                .bytes("memory-reservation", "Soft memory limit, which applies when the host is low on memory")
                .checked("memory-swap", "bytes", "", "Maximum memory and swap together; -1: no limit", RunSpec::swap)
                .decimal("cpus", "Maximum number of CPUs")
                .count("cpu-shares", 'c', "", "Relative CPU weight; other containers have 1024")
                .count("cpu-period", "", "Length of the CPU quota period in microseconds")
                .integer("cpu-quota", "", "Microseconds of CPU time in each period")
                .text("cpuset-cpus", "CPUs that the container may use: 0-3 or 0,1")
                .text("cpuset-mems", "Memory nodes that the container may use")
                .integer("pids-limit", "", "Maximum number of processes; -1: no limit")
                .count("blkio-weight", "", "Relative weight of the container's disk I/O, from 10 to 1000")
                .checked("restart", "string", "", "no, always, unless-stopped or on-failure[:TIMES]", RunSpec::restart);
    }

    private static void checkPull(String word) {
        if (!List.of("missing", "always", "never").contains(word)) {
            throw new SyntaxFailure("expected missing, always or never");
        }
    }
}
