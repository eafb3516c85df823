package dev.muster.cli.container;

import dev.muster.api.DeviceLimit;
import dev.muster.api.KernelSettings;
import dev.muster.api.text.SyntaxFailure;
import dev.muster.cli.flag.Arguments;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.value.Pairs;
import dev.muster.stack.grammar.ByteSize;
import java.util.function.ToLongFunction;

/** The flags for a stand-alone container's namespaces, its cgroup and its block devices. */
final class KernelFlags {
    private static final String NEEDS = " (needs musterd --allow-privileged)";

    private KernelFlags() {}

    static Flags addTo(Flags flags) {
        return flags.section("Kernel")
                .text("pid", "PID namespace to use: container:NAME or host" + NEEDS)
                .text("ipc", "private, shareable, none, container:NAME, or host" + NEEDS)
                .text("uts", "host: use the host's UTS namespace (host name)" + NEEDS)
                .text("cgroupns", "private, or host" + NEEDS)
                .text("userns", "host: disable the daemon's --userns-remap for this container" + NEEDS)
                .text("domainname", "Domain name of the container")
                .text("cgroup-parent", "Parent of the container's cgroup: a path, or a slice")
                .list("annotation", "Annotations for the OCI runtime: KEY=VALUE")
                .list("device-cgroup-rule", "Allow devices by major and minor number: 'c 189:* rwm'" + NEEDS)
                .bool("oom-kill-disable", "Disable the OOM killer: the container waits at its memory limit")
                .count("memory-swappiness", "", "Memory swappiness, from 0 to 100")
                .list("blkio-weight-device", "limit", "Relative weight on a disk: DEVICE:WEIGHT", KernelFlags::count)
                .list("device-read-bps", "limit", "Bytes read per second: DEVICE:SIZE", KernelFlags::bytes)
                .list("device-write-bps", "limit", "Bytes written per second: DEVICE:SIZE", KernelFlags::bytes)
                .list("device-read-iops", "limit", "Reads per second: DEVICE:NUMBER", KernelFlags::count)
                .list("device-write-iops", "limit", "Writes per second: DEVICE:NUMBER", KernelFlags::count);
    }

    static KernelSettings read(Arguments flags) {
        var kernel = KernelSettings.newBuilder()
                .setPidMode(flags.text("pid"))
                .setIpcMode(flags.text("ipc"))
                .setUtsMode(flags.text("uts"))
                .setCgroupnsMode(flags.text("cgroupns"))
                .setUsernsMode(flags.text("userns"))
                .setDomainname(flags.text("domainname"))
                .setCgroupParent(flags.text("cgroup-parent"))
                .putAllAnnotations(Pairs.map(flags.list("annotation")))
                .addAllDeviceCgroupRules(flags.list("device-cgroup-rule"))
                .setOomKillDisable(flags.is("oom-kill-disable"))
                .addAllBlkioWeightDevice(flags.list("blkio-weight-device", KernelFlags::count))
                .addAllBlkioDeviceReadBps(flags.list("device-read-bps", KernelFlags::bytes))
                .addAllBlkioDeviceWriteBps(flags.list("device-write-bps", KernelFlags::bytes))
                .addAllBlkioDeviceReadIops(flags.list("device-read-iops", KernelFlags::count))
                .addAllBlkioDeviceWriteIops(flags.list("device-write-iops", KernelFlags::count));
        flags.findNumber("memory-swappiness").ifPresent(kernel::setMemorySwappiness);
        return kernel.build();
    }

    private static DeviceLimit bytes(String text) {
        return limit(text, "/.*:.+", "/dev/sda:10mb", ByteSize::parse);
    }

    private static DeviceLimit count(String text) {
        return limit(text, "/.*:[0-9]{1,18}", "/dev/sda:100", Long::parseLong);
    }

    private static DeviceLimit limit(String text, String form, String example, ToLongFunction<String> value) {
        if (!text.matches(form)) {
            throw new SyntaxFailure("expected a device and its limit, like " + example);
        }
        int colon = text.lastIndexOf(':');
        return DeviceLimit.newBuilder()
                .setPath(text.substring(0, colon))
                .setValue(value.applyAsLong(text.substring(colon + 1)))
                .build();
    }
}
